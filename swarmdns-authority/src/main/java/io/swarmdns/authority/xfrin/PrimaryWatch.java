package io.swarmdns.authority.xfrin;

import io.swarmdns.authority.client.DnsClient;
import io.swarmdns.authority.jobs.ZoneDeadlineQueue;
import io.grpc.Channel;
import io.swarmdns.authority.submit.GroupContext;
import io.swarmdns.authority.submit.TransferSubmitter;
import io.swarmdns.authority.submit.SettingsWriter;
import io.swarmdns.authority.submit.ZoneNameRegistry;
import io.swarmdns.authority.submit.ZoneLocator;
import io.swarmdns.authority.jobs.ZoneLocks;
import io.swarmdns.authority.placement.PeerIds;
import io.swarmdns.authority.acl.Requester;
import io.swarmdns.authority.acl.Acl;
import io.swarmdns.authority.client.ServerAddress;
import io.swarmdns.authority.state.Settings;
import io.swarmdns.proto.Grant.Verb;
import io.swarmdns.proto.PrimaryContact;
import io.swarmdns.proto.PrimarySource;
import io.swarmdns.proto.Role;
import io.swarmdns.proto.SettingKey;
import io.swarmdns.proto.SettingKey.Kind;
import io.swarmdns.zone.name.DomainName;
import java.net.InetAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.function.IntFunction;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Keeps zones that come from primaries as these have them. For each placement group its leader
/// asks, if need be through another node: when the SOA says so, when a primary tells of a change,
/// when somebody wants it, and when it has just begun to lead. What came of it is in the swarm's
/// settings, so that the next leader goes on. Thread-safe.
public final class PrimaryWatch {
  private static final Logger LOG = LoggerFactory.getLogger(PrimaryWatch.class);

  private static final Duration LOOK = Duration.ofSeconds(1);

  private final Surroundings around;
  private final DnsClient line;
  private final SettingsWriter settings;
  private final SourcedZones zones;
  private final ContactBook book;

  /// Zones whose settings have changed.
  private final Set<DomainName> changed = ConcurrentHashMap.newKeySet();

  /// Zones that have changed at their primary, as that says.
  private final Set<DomainName> told = ConcurrentHashMap.newKeySet();

  // Guarded by this.
  private final ZoneDeadlineQueue plan = new ZoneDeadlineQueue();
  private final AskingTurns turns;

  /// Those that were due once more while their primaries were asked.
  private final Set<DomainName> again = new HashSet<>();

  /// Those that this node leads now and has not asked for. What their primaries told the leader
  /// before may have been lost with it.
  private final Set<DomainName> inherited = new HashSet<>();

  private final SourceRefresh refresh;
  private final SilentPrimaries silent;
  private final AtomicBoolean hasBegun = new AtomicBoolean();
  private final PrimaryExpiry expiry;
  private Set<Integer> led = Set.of();
  private boolean telling;

  /// The node that this is for.
  ///
  /// @param everywhere group 0, which has the swarm's settings
  /// @param groups the placement groups that the node holds, by number
  /// @param nodes ways to other nodes, by name
  /// @param workers run what blocks, a virtual thread each
  /// @param timer for delays; nothing that blocks runs there
  public record Surroundings(
      String node,
      GroupContext everywhere,
      IntFunction<Optional<GroupContext>> groups,
      Function<String, Optional<Channel>> nodes,
      ExecutorService workers,
      ScheduledExecutorService timer) {}

  /// @param settings changes the swarm's
  /// @param zoneTurns with others who edit zones by themselves
  public PrimaryWatch(
      Surroundings around, SettingsWriter settings, DnsClient line, ZoneLocks zoneTurns) {
    this.around = around;
    this.settings = settings;
    this.line = line;
    var everywhere = around.everywhere();
    var places = new ZoneLocator(everywhere.state()::settings, everywhere.store());
    zones = new SourcedZones(this::swarm, places, around.groups(), line);
    expiry = new PrimaryExpiry(places, around.groups());
    book = new ContactBook("node " + around.node(), settings);
    silent = new SilentPrimaries(line.clock());
    turns = new AskingTurns(silent::isQuick);
    var ways = new Detours(this::otherAskers, around.workers(), line);
    refresh = new SourceRefresh(line, ways, silent, zoneTurns);
  }

  /// Witnesses and backup nodes are not trusted with what a zone is to be.
  private Map<String, Channel> otherAskers() {
    var others = new TreeMap<String, Channel>();
    swarm()
        .nodes()
        .forEach((name, node) -> {
          if (node.getRole() == Role.PRIMARY && !name.equals(around.node())) {
            around.nodes().apply(name).ifPresent(channel -> others.put(name, channel));
          }
        });
    return others;
  }

  /// The zones that their primaries have failed.
  public List<UnconfirmedZone> unconfirmed() {
    return expiry.unconfirmed();
  }

  /// How often this node has asked primaries, by outcome.
  public Map<Fetched, Long> counts() {
    return Map.copyOf(refresh.counts());
  }

  /// Begins, and ends with the timer. Until a zone has a primary no thread is woken.
  public void start() {
    around.everywhere().state().subscribeSettings((_, keys) -> hear(keys));
  }

  private void lookFromNowOn() {
    long millis = LOOK.toMillis();
    try {
      var _ =
          around.timer().scheduleWithFixedDelay(this::look, millis, millis, TimeUnit.MILLISECONDS);
    } catch (RejectedExecutionException e) {
      LOG.debug("the node is closing");
    }
  }

  private void hear(Set<SettingKey> keys) {
    boolean concerns = keys.stream().anyMatch(key -> key.getKind() == Kind.PRIMARY_SOURCE);
    if (concerns && !hasBegun.getAndSet(true)) {
      lookFromNowOn();
    }
    if (!hasBegun.get()) {
      return;
    }
    for (var key : keys) {
      switch (key.getKind()) {
        case PRIMARY_SOURCE, PRIMARY_CONTACT, PLACED_ZONE ->
            changed.add(DomainName.parse(key.getName()));
        default -> {}
      }
    }
    if (concerns) {
      soon();
    }
  }

  /// Takes word of a change (NOTIFY) from anybody: it counts when a primary of the zone says so, or
  /// whom a grant lets.
  ///
  /// @return whether it counts
  public boolean notified(DomainName origin, Requester asker) {
    var now = swarm();
    if (now.primarySource(origin).isEmpty()
        || !isPrimary(now, origin, asker.address())
            && !new Acl(now).decide(Verb.NOTIFY, origin, asker).allowed()) {
      return false;
    }
    changedAtPrimary(origin);
    return true;
  }

  /// Whether one of the zone's primaries has this address.
  public static boolean isPrimary(Settings settings, DomainName origin, InetAddress address) {
    return settings.primarySource(origin).stream()
        .flatMap(source -> source.getAddressesList().stream())
        .anyMatch(text -> ServerAddress.parse(text).ip().equals(address));
  }

  /// Has a zone's primaries asked at once, by this node or by the one that leads the zone's group.
  public void changedAtPrimary(DomainName origin) {
    if (told.add(origin)) {
      soon();
    }
  }

  private void soon() {
    try {
      around.timer().execute(this::look);
    } catch (RejectedExecutionException e) {
      LOG.debug("the node is closing");
    }
  }

  private Settings swarm() {
    return around.everywhere().state().settings();
  }

  private long now() {
    return line.clock().millis();
  }

  /// Has the primaries asked that are due.
  private synchronized void look() {
    try {
      lead();
      for (var origin : List.copyOf(changed)) {
        changed.remove(origin);
        plan(origin);
        expiry.changed(origin);
      }
      expiry.look(swarm(), now());
      takeWord();
      welcomeBack();
      for (var due = plan.next(now()); due.isPresent(); due = plan.next(now())) {
        queue(due.get());
      }
      for (var next = turns.next(); next.isPresent(); next = turns.next()) {
        begin(next.get());
      }
      writeDown();
    } catch (RuntimeException e) {
      LOG.error("primaries are not asked at this moment", e); // and again in a second
    }
  }

  /// Whoever begins to lead a group plans for all of its zones.
  private void lead() {
    var leading = new TreeSet<Integer>();
    var numbers = new ArrayList<>(swarm().groups().keySet());
    numbers.add(0);
    for (int number : numbers) {
      around
          .groups()
          .apply(number)
          .filter(group -> group.log().status().leads())
          .ifPresent(_ -> leading.add(number));
    }
    if (!leading.equals(led)) {
      led = leading;
      plan.clear();
      turns.clear();
      swarm()
          .all(Kind.PRIMARY_SOURCE)
          .forEach(source -> inherit(DomainName.parse(source.getKey().getName())));
    }
  }

  private void inherit(DomainName origin) {
    inherited.add(origin);
    changed.add(origin);
  }

  private void plan(DomainName origin) {
    if (!turns.isUnderWay(origin)) {
      plan(origin, book.contact(origin));
    }
  }

  private void plan(DomainName origin, PrimaryContact contact) {
    boolean isInherited = inherited.remove(origin);
    if (zones.group(origin).filter(led::contains).isEmpty()) {
      plan.remove(origin);
      return;
    }
    boolean isAsked =
        swarm().primarySource(origin).map(PrimarySource::getAsked).orElse(0L)
            != contact.getAnswered();
    plan.put(origin, isAsked ? 0 : isInherited ? now() : zones.dueAfter(origin, contact));
  }

  /// What primaries have said leads to a question at once, by the node that leads the zone's group.
  private void takeWord() {
    var ofOthers = new HashMap<String, List<DomainName>>();
    for (var origin : List.copyOf(told)) {
      told.remove(origin);
      if (zones.group(origin).filter(led::contains).isPresent()) {
        zones.addresses(origin).forEach(silent::doubt);
        plan.put(origin, 0);
      } else {
        leader(origin)
            .ifPresent(node -> ofOthers.computeIfAbsent(node, _ -> new ArrayList<>()).add(origin));
      }
    }
    ofOthers.forEach((node, some) ->
        around
            .nodes()
            .apply(node)
            .ifPresent(way -> around.workers().execute(() -> PrimaryNews.send(way, some))));
  }

  private Optional<String> leader(DomainName origin) {
    return zones
        .group(origin)
        .flatMap(number -> around.groups().apply(number))
        .flatMap(group -> group.log().leader())
        .map(PeerIds::node)
        .filter(node -> !node.equals(around.node()));
  }

  /// Where a primary answers again, all of its zones are asked for that it had failed.
  private void welcomeBack() {
    var returned = silent.takeReturned();
    if (returned.isEmpty()) {
      return;
    }
    for (var source : swarm().all(Kind.PRIMARY_SOURCE)) {
      var origin = DomainName.parse(source.getKey().getName());
      if (zones.group(origin).filter(led::contains).isPresent()
          && !book.contact(origin).getFailure().isEmpty()
          && zones.addresses(origin).stream().anyMatch(returned::contains)) {
        plan.put(origin, 0);
      }
    }
  }

  /// A zone is due.
  private void queue(DomainName origin) {
    var servers = zones.addresses(origin);
    if (servers.isEmpty()) {
      return;
    }
    if (turns.isUnderWay(origin)) {
      again.add(origin);
      return;
    }
    var contact = book.contact(origin);
    var first =
        servers.stream()
            .filter(server -> silent.silence(server).isEmpty())
            .findFirst()
            .orElse(servers.getFirst());
    boolean isDoubtful = contact.getConfirmedMillis() == 0 || !contact.getFailure().isEmpty();
    turns.add(origin, new AskingTurns.Line(first, isDoubtful));
  }

  private void begin(DomainName origin) {
    var source = swarm().primarySource(origin);
    var group = zones.group(origin).flatMap(number -> around.groups().apply(number));
    if (source.isEmpty() || group.isEmpty()) {
      turns.end(origin);
      return;
    }
    around.workers().execute(() -> run(origin, source.get(), group.get()));
  }

  private void run(DomainName origin, PrimarySource source, GroupContext group) {
    var before = book.contact(origin);
    var after = before;
    try {
      var names = new ZoneNameRegistry(group, around.everywhere(), settings);
      var door = new TransferSubmitter(group, names, line.random());
      if (before.getAnswered() > 0 && before.getAnswered() != source.getAsked()) {
        zones.addresses(origin).forEach(silent::doubt); // somebody wants to know
      }
      after = refresh.run(origin, source, before, swarm(), door, () -> received(origin));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt(); // the node is closing
      return;
    } catch (RuntimeException e) {
      LOG.error("{}: its primaries could not be asked", origin, e);
      after = before.toBuilder().setFailure(e.toString()).setAnswered(source.getAsked()).build();
    }
    if (zones.isWorthTelling(origin, before, after)) {
      book.note(origin, after);
    }
    end(origin, after);
  }

  private synchronized void received(DomainName origin) {
    turns.leaveServer(origin);
    soon();
  }

  private synchronized void end(DomainName origin, PrimaryContact after) {
    turns.end(origin);
    plan(origin, after);
    if (again.remove(origin)) {
      told.add(origin);
    }
    soon();
  }

  /// Writes down what is new, one change at a time.
  private void writeDown() {
    if (telling || book.isEmpty()) {
      return;
    }
    telling = true;
    around
        .workers()
        .execute(() -> {
          try {
            book.tell();
          } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
          } finally {
            endWriting();
          }
        });
  }

  private synchronized void endWriting() {
    telling = false;
  }
}
