package io.swarmdns.zone.answer;

/// Up to `capacity` queries on their way to the engine, and the space for their answers.
///
/// The owner (a frontend's event loop) fills a slot for each query, calls [Responder#answer], and
/// sends the answers whose length is not zero. Nothing here owns the memory that the addresses
/// name: queries must be followed by [io.swarmdns.zone.memory.Memory#SLACK_BYTES] readable bytes,
/// answer space by as many writable ones. Not thread-safe: one batch belongs to one thread.
public final class Batch {
  /// How the queries of this batch arrived.
  public enum Transport {
    UDP,
    TCP,
    TLS
  }

  /// No placement group.
  public static final int NOT_RELAYED = -1;

  /// No placement group either: the query is more than a question, see [#offerRequests].
  public static final int REQUEST = -2;

  private final long[] queryAddress;
  private final int[] queryLength;
  private final long[] answerAddress;
  private final int[] answerCapacity;
  private final int[] answerLength;
  private final long[] clientHigh;
  private final long[] clientLow;
  private final int[] clientPort;
  private final Transport transport;
  private final int[] relayedTo;
  private final boolean[] hasLocalAnswer;
  private int relayed;
  private int size;
  private boolean offering;
  private boolean takingRequests;
  private boolean permitted;
  private boolean prefersLocalAnswers;
  private int roomForUnproven;
  private boolean returned;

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
    relayedTo = new int[capacity];
    hasLocalAnswer = new boolean[capacity];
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

  /// Forgets all slots, and what [#offer], [#offerRequests], [#permit], [#preferLocalAnswers] or
  /// [#giveBack] said.
  public void clear() {
    size = 0;
    relayed = 0;
    offering = false;
    takingRequests = false;
    permitted = false;
    prefersLocalAnswers = false;
    returned = false;
  }

  /// Says that the owner can relay queries that only other nodes can answer: they get no answer,
  /// and [#relayedTo] names the group. Without this they fail.
  ///
  /// @param unprovenMax how many of them may come from addresses that may be forged; clients beyond
  ///   it are told to come by TCP
  public void offer(int unprovenMax) {
    offering = true;
    roomForUnproven = unprovenMax;
  }

  /// Says that the owner has somebody for transfers, for changes that primaries tell of, for zones
  /// that are not for everybody, and for whatever is signed: such queries get no answer, and
  /// [#relayedTo] says [#REQUEST].
  public void offerRequests() {
    takingRequests = true;
  }

  /// Says that these clients may ask for any zone: somebody has looked who they are.
  public void permit() {
    permitted = true;
  }

  /// Has local zones answer even if other nodes may have newer ones. Only queries that this node
  /// cannot answer at all are left to the owner.
  public void preferLocalAnswers() {
    prefersLocalAnswers = true;
  }

  boolean prefersLocalAnswers() {
    return prefersLocalAnswers;
  }

  void markLocalAnswer(int slot) {
    hasLocalAnswer[slot] = true;
  }

  /// Whether this node could answer a relayed query itself, from a copy that may be out of date.
  public boolean hasLocalAnswer(int slot) {
    return hasLocalAnswer[slot];
  }

  boolean isPermitted() {
    return permitted;
  }

  /// Says that these queries were offered before, and nobody answered them: they are not counted
  /// and limited again, and fail unless they can be answered here by now.
  public void giveBack() {
    returned = true;
  }

  boolean isOffering() {
    return offering;
  }

  boolean isTakingRequests() {
    return takingRequests;
  }

  /// Leaves a request to the owner.
  void deferToOwner(int slot) {
    relayedTo[slot] = REQUEST;
    relayed++;
  }

  boolean isReturned() {
    return returned;
  }

  /// Takes room for one more query of a client whose address may be forged; false when there is
  /// none.
  boolean tryReserveRelay() {
    if (roomForUnproven <= 0) {
      return false;
    }
    roomForUnproven--;
    return true;
  }

  /// Leaves a query to the owner, unless there is no room for it.
  boolean relay(int slot, int group, boolean proven) {
    if (!proven && !tryReserveRelay()) {
      return false;
    }
    relayedTo[slot] = group;
    relayed++;
    return true;
  }

  /// Adds a query and returns its slot.
  ///
  /// @param queryLengthBytes bytes received, 0 to 65535; a truncated datagram must not be added
  /// @param answerCapacityBytes bytes that may be written, at least 512, without the slack
  /// @param clientHighBits the first eight bytes of the client's IPv6 address as a number; IPv4
  ///   addresses are mapped (::ffff:a.b.c.d, RFC 4291 §2.5.5.2)
  /// @param clientLowBits the last eight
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
    relayedTo[slot] = NOT_RELAYED;
    hasLocalAnswer[slot] = false;
    return slot;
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

  /// Bytes of the answer, or 0 when the query gets none.
  public int answerLength(int slot) {
    return answerLength[slot];
  }

  public void answerLength(int slot, int bytes) {
    answerLength[slot] = bytes;
  }

  /// How many queries are left to the owner; [#relayedTo] says which.
  public int relayed() {
    return relayed;
  }

  /// The placement group that the query is to be relayed to; [#NOT_RELAYED] when it was dealt with
  /// here, or [#REQUEST].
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
