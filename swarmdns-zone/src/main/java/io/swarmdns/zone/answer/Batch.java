package io.swarmdns.zone.answer;

import io.swarmdns.zone.name.DomainName;
import io.swarmdns.zone.name.ZoneId;
import io.swarmdns.zone.usage.ZoneCounters;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/// A batch of up to `capacity` queries for the engine, together with the buffers for their
/// responses.
///
/// The owner of the batch (a listener's event loop) fills one slot per query, calls
/// [Responder#answer], and sends each response that has a non-zero length. The batch does not own
/// the memory at the given addresses. Each query must be followed by
/// [io.swarmdns.zone.memory.Memory#SLACK_BYTES] readable bytes, and each response buffer by as many
/// writable bytes. Not thread-safe.
public final class Batch {
  /// The transport over which the queries of a batch arrived.
  public enum Transport {
    UDP,
    TCP,
    TLS
  }

  /// The value of [#relayedTo] for a query that was handled locally.
  public static final int NOT_RELAYED = -1;

  /// The value of [#relayedTo] for a message that needs the request handler. See [#offerRequests].
  public static final int REQUEST = -2;

  /// The value of [#relayAccount] for a query that is not rate-limited.
  public static final long NO_ACCOUNT = 0;

  private final long[] queryAddress;
  private final int[] queryLength;
  private final long[] answerAddress;
  private final int[] answerCapacity;
  private final int[] answerLength;
  private final long[] clientHigh;
  private final long[] clientLow;
  private final int[] clientPort;
  private final long[] localHigh;
  private final long[] localLow;
  private final String[] view;
  private final Transport transport;
  private final int[] relayedTo;
  private final boolean[] hasLocalAnswer;
  private final boolean[] isProven;
  private final long[] relayAccount;
  private final long[] nameKey;
  private final AnswerKind[] accountKind;
  private final int[] skippedLabels;
  private final @Nullable ZoneCounters[] relayedZone;
  private boolean isCountedBySender;
  private int relayed;
  private int size;
  private boolean offering;
  private boolean takingRequests;
  private boolean permitted;
  private boolean prefersLocalAnswers;
  private int roomForUnproven;
  private boolean returned;
  private boolean isShed;
  private String region = "";
  private @Nullable String givenView;
  private @Nullable DomainName key;
  private boolean hasCurrentViews;
  private boolean dependsOnClient;

  public Batch(Transport transport, int capacity) {
    this.transport = transport;
    queryAddress = new long[capacity];
    queryLength = new int[capacity];
    answerAddress = new long[capacity];
    answerCapacity = new int[capacity];
    answerLength = new int[capacity];
    clientHigh = new long[capacity];
    clientLow = new long[capacity];
    clientPort = new int[capacity];
    localHigh = new long[capacity];
    localLow = new long[capacity];
    view = new String[capacity];
    Arrays.fill(view, ZoneId.DEFAULT_VIEW);
    relayedTo = new int[capacity];
    hasLocalAnswer = new boolean[capacity];
    isProven = new boolean[capacity];
    relayAccount = new long[capacity];
    nameKey = new long[capacity];
    accountKind = new AnswerKind[capacity];
    Arrays.fill(accountKind, AnswerKind.ERROR);
    skippedLabels = new int[capacity];
    relayedZone = new ZoneCounters[capacity];
  }

  public Transport transport() {
    return transport;
  }

  public int capacity() {
    return queryAddress.length;
  }

  public int size() {
    return size;
  }

  /// Removes all queries, and resets the options set by [#offer], [#offerRequests], [#permit],
  /// [#preferLocalAnswers], [#receivedIn], [#inView], [#signedWith] and [#giveBack].
  public void clear() {
    size = 0;
    relayed = 0;
    offering = false;
    takingRequests = false;
    permitted = false;
    prefersLocalAnswers = false;
    returned = false;
    isShed = false;
    isCountedBySender = false;
    region = "";
    givenView = null;
    key = null;
  }

  /// Declares that the node that received these queries has already selected their view.
  public void inView(String name) {
    givenView = name;
  }

  @Nullable String givenView() {
    return givenView;
  }

  /// Declares that the caller has verified and removed a TSIG record with this key from each query.
  public void signedWith(DomainName keyName) {
    key = keyName;
  }

  @Nullable DomainName key() {
    return key;
  }

  /// Returns the name of the view that the engine selected for a query; empty for the default view.
  public String view(int slot) {
    return view[slot];
  }

  void view(int slot, String name) {
    view[slot] = name;
  }

  /// Returns false if other nodes may have newer view definitions than those behind [#view].
  public boolean hasCurrentViews() {
    return hasCurrentViews;
  }

  void hasCurrentViews(boolean areCurrent) {
    hasCurrentViews = areCurrent;
  }

  /// Returns whether another client might get different responses to the same queries.
  public boolean dependsOnClient() {
    return dependsOnClient;
  }

  void dependsOnClient(boolean depends) {
    dependsOnClient = depends;
  }

  /// Declares that a node in the given region received these queries and relayed them to this node.
  /// Steering rules then match that region. An empty string stands for this node's own region.
  public void receivedIn(String nodeRegion) {
    region = nodeRegion;
  }

  String region() {
    return region;
  }

  /// Declares that the caller can relay queries to other cluster nodes. The engine then writes no
  /// response for a query that only another node can answer, and [#relayedTo] returns the placement
  /// group of the query's zone. Without this call, such queries fail.
  ///
  /// @param unprovenMax the maximum number of relayed queries from unverified source addresses;
  ///   further clients get a truncated response, so that they retry over TCP
  public void offer(int unprovenMax) {
    offering = true;
    roomForUnproven = unprovenMax;
  }

  /// Declares that the caller has a request handler for zone transfers, NOTIFY, UPDATE, queries for
  /// restricted zones and TSIG-signed messages. Such a message then gets no response from the
  /// engine, and [#relayedTo] returns [#REQUEST].
  public void offerRequests() {
    takingRequests = true;
  }

  /// Allows the queries in this batch to read restricted zones, because the caller has already
  /// authorized the clients.
  public void permit() {
    permitted = true;
  }

  /// Makes the engine answer from local zones even if other nodes may have newer versions. Only
  /// queries that this node cannot answer at all are left for the caller to relay.
  public void preferLocalAnswers() {
    prefersLocalAnswers = true;
  }

  boolean prefersLocalAnswers() {
    return prefersLocalAnswers;
  }

  void markLocalAnswer(int slot) {
    hasLocalAnswer[slot] = true;
  }

  /// Returns whether this node has its own, possibly outdated, copy of the zone for a query that is
  /// marked for relaying.
  public boolean hasLocalAnswer(int slot) {
    return hasLocalAnswer[slot];
  }

  /// Declares, until [#clear], that the node that relayed these queries has them in its statistics.
  public void countedBySender() {
    isCountedBySender = true;
  }

  boolean isCountedBySender() {
    return isCountedBySender;
  }

  /// Returns the kind of a response's rate-limit account. Requires [#countedBySender].
  public AnswerKind accountKind(int slot) {
    return accountKind[slot];
  }

  /// Returns the number of leading labels of the query name that the account's name lacks.
  public int skippedLabels(int slot) {
    return skippedLabels[slot];
  }

  void account(int slot, AnswerKind kind, int labels) {
    accountKind[slot] = kind;
    skippedLabels[slot] = labels;
  }

  /// Returns the account that has paid for relaying a query, or [#NO_ACCOUNT].
  public long relayAccount(int slot) {
    return relayAccount[slot];
  }

  void relayAccount(int slot, long account) {
    relayAccount[slot] = account;
  }

  /// Returns the key under which the rate limits remember a relayed query's name, if that name
  /// exists.
  public long nameKey(int slot) {
    return nameKey[slot];
  }

  void nameKey(int slot, long key) {
    nameKey[slot] = key;
  }

  /// Restores the [#view], [#relayAccount] and [#nameKey] of a query that has been relayed.
  public void resume(int slot, String viewName, long account, long key) {
    view[slot] = viewName;
    relayAccount[slot] = account;
    nameKey[slot] = key;
  }

  void relayedZone(int slot, @Nullable ZoneCounters counters) {
    relayedZone[slot] = counters;
  }

  /// Returns null if the statistics exclude the relayed query.
  @Nullable ZoneCounters relayedZone(int slot) {
    return relayedZone[slot];
  }

  boolean isPermitted() {
    return permitted;
  }

  /// Declares that these queries were already relayed and that no other node answered. They are not
  /// counted again, and they fail unless this node can now answer them. Rate limits apply only
  /// after [#resume].
  public void giveBack() {
    returned = true;
  }

  /// Like [#giveBack], for UDP queries from unproven addresses that an overloaded node has
  /// rejected. They get a truncated response instead of SERVFAIL.
  public void giveBackShed() {
    returned = true;
    isShed = true;
  }

  boolean isShed() {
    return isShed;
  }

  boolean isOffering() {
    return offering;
  }

  boolean isTakingRequests() {
    return takingRequests;
  }

  /// Marks a slot as a message for the caller's request handler.
  void deferToOwner(int slot) {
    relayedTo[slot] = REQUEST;
    relayed++;
  }

  boolean isReturned() {
    return returned;
  }

  /// Reserves relay capacity for one query from an unverified source address. Returns false if no
  /// capacity is left.
  boolean tryReserveRelay() {
    if (roomForUnproven <= 0) {
      return false;
    }
    roomForUnproven--;
    return true;
  }

  /// Marks a query for relaying to its placement group.
  void relay(int slot, QueryState pending) {
    relayedTo[slot] = pending.relayGroup;
    isProven[slot] = pending.verified;
    relayed++;
  }

  /// Returns whether the transport or a cookie proves the source address of a relayed query.
  public boolean isProven(int slot) {
    return isProven[slot];
  }

  /// Adds a query and returns its slot.
  ///
  /// @param queryLengthBytes the number of bytes received, 0 to 65535; a truncated datagram must
  ///   not be added
  /// @param answerCapacityBytes the size of the response buffer, excluding the slack; at least 512
  /// @param clientHighBits the first eight bytes of the client's IPv6 address; an IPv4 address is
  ///   mapped to ::ffff:a.b.c.d (RFC 4291 §2.5.5.2)
  /// @param clientLowBits the last eight bytes of the client's address
  public int add(
      long queryAt,
      int queryLengthBytes,
      long answerAt,
      int answerCapacityBytes,
      long clientHighBits,
      long clientLowBits,
      int port) {
    int slot = size++;
    queryAddress[slot] = queryAt;
    queryLength[slot] = queryLengthBytes;
    answerAddress[slot] = answerAt;
    answerCapacity[slot] = answerCapacityBytes;
    answerLength[slot] = 0;
    clientHigh[slot] = clientHighBits;
    clientLow[slot] = clientLowBits;
    clientPort[slot] = port;
    localAddress(slot, 0, 0);
    relayedTo[slot] = NOT_RELAYED;
    hasLocalAnswer[slot] = false;
    relayAccount[slot] = NO_ACCOUNT;
    return slot;
  }

  /// Sets the address that received a query, in the same form as the client's address. Without this
  /// call, the address is `::`.
  public void localAddress(int slot, long highBits, long lowBits) {
    localHigh[slot] = highBits;
    localLow[slot] = lowBits;
  }

  public long localHigh(int slot) {
    return localHigh[slot];
  }

  public long localLow(int slot) {
    return localLow[slot];
  }

  public long queryAddress(int slot) {
    return queryAddress[slot];
  }

  public int queryLength(int slot) {
    return queryLength[slot];
  }

  public long answerAddress(int slot) {
    return answerAddress[slot];
  }

  public int answerCapacity(int slot) {
    return answerCapacity[slot];
  }

  /// Returns the length of the response in bytes, or 0 if the query gets no response.
  public int answerLength(int slot) {
    return answerLength[slot];
  }

  public void answerLength(int slot, int bytes) {
    answerLength[slot] = bytes;
  }

  /// Returns the number of queries that the caller must relay or pass to its request handler.
  /// [#relayedTo] identifies them.
  public int relayed() {
    return relayed;
  }

  /// Returns the placement group to which the query must be relayed, [#NOT_RELAYED] if the query
  /// was handled locally, or [#REQUEST] if it needs the request handler.
  public int relayedTo(int slot) {
    return relayedTo[slot];
  }

  public long clientHigh(int slot) {
    return clientHigh[slot];
  }

  public long clientLow(int slot) {
    return clientLow[slot];
  }

  public int clientPort(int slot) {
    return clientPort[slot];
  }
}
