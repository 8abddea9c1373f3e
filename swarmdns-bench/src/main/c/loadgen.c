/*
 * Sends DNS queries over UDP, either as fast as the server answers or at a fixed rate, and
 * validates every response.
 *
 * The program uses one thread, several sockets, sendmmsg(2) and recvmmsg(2). To be faster than the
 * servers, it passes queries of equal length to the kernel as one message, which the kernel splits
 * into datagrams (UDP_SEGMENT).
 *
 * Each entry of the query file consists of a u16 length in network byte order, a u8 expected
 * RCODE, u8 expectation flags (defined below) and the DNS message. Queries are sent roughly in file
 * order, and the file is repeated in a loop.
 *
 * Usage: loadgen [-u] [-p] [-b COUNT] [-s SOCKETS] [-x INTERFACE] ADDRESS PORT FILE SECONDS WINDOW [RATE]
 *   -u      do not validate responses, for example when measuring the echo server
 *   -p      with RATE, pause between bursts instead of spinning, which makes the latencies meaningless,
 *           and do not use UDP_SEGMENT, which older kernels reject without checksum offload
 *   -b      with RATE and -u, send each query COUNT times in a row, each time with other letters in its
 *           first label, and sleep briefly instead of spinning
 *   -x      use AF_XDP on this veth device instead of sockets, with 32,768 source ports. The source
 *           address is ADDRESS plus 1, and each MAC address is 02:00 followed by the IPv4 address
 *   SOCKETS the number of client sockets, each with its own port; default 8
 *   WINDOW  the maximum number of outstanding queries over all sockets; at least one per socket
 *   RATE    queries per second; if omitted or 0, as fast as the server answers. At a fixed rate,
 *           latency is measured from the time at which a query was scheduled, so that a stalled
 *           server cannot hide its stall by delaying the generator (coordinated omission)
 *
 * SIGTERM ends the run early, and the results so far are printed.
 *
 * Prints one line of key=value pairs: sent answered lost wrong hostile seconds qps p50_us p99_us p999_us busy
 * `hostile` counts the malformed packets, and `busy` is the fraction of a core that this program used.
 * All other values cover only queries that require a response.
 */
#define _GNU_SOURCE
#include <arpa/inet.h>
#include <errno.h>
#include <fcntl.h>
#include <netinet/in.h>
#include <netinet/udp.h>
#include <poll.h>
#include <signal.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <time.h>
#include <unistd.h>

#include "xsk.h"

enum {
	SOCKETS = 8, /* the default for -s */
	SOCKETS_MAX = 1000,
	BATCH = 32,
	IDS = 65536,
	QUERY_MAX = 512,
	ANSWER_MAX = 4096,
	SOCKET_BUFFER = 4 << 20,
	PAUSE_US = 20000, /* for -p */
	BURST_PAUSE_US = 500, /* for -b */
	SPIN_NS = 10000, /* for -x */
	HISTOGRAM = 100000, /* buckets of one microsecond; the last also counts all higher latencies */
};

/* The expectation flags. The first three describe the expected response. ENDS_WITH_COOKIE marks a
 * query that ends with a placeholder for a server cookie (RFC 9018), which learn_cookie() fills in.
 * HOSTILE marks a malformed packet: it requires no response, and any response is ignored. */
enum { HAS_ANSWER = 1, HAS_AUTHORITY = 2, IS_AUTHORITATIVE = 4, ENDS_WITH_COOKIE = 8, HOSTILE = 16 };

enum { CLIENT_COOKIE = 8, SERVER_COOKIE = 16, OPTION_COOKIE = 10 };

static const uint64_t TIMEOUT_NS = 1000000000;

struct query {
	uint8_t *message;
	uint16_t length;
	uint8_t rcode;
	uint8_t expected;
};

/* The slot of an outstanding query. The slot is free if `query` is NULL. */
struct flight {
	const struct query *query;
	uint64_t sent_ns;
	uint64_t due_ns;
};

struct lane {
	int fd;
	struct flight flights[IDS];
	uint16_t next_id;
	unsigned under_way;
	uint16_t oldest_id; /* all queries with earlier IDs were answered or counted as lost */
};

static struct query *queries;
static size_t query_count;
static size_t query_next;
static struct lane *lanes;
static int lane_count = SOCKETS;
static uint64_t sent, answered, lost, wrong;
static uint64_t hostile; /* malformed packets, which `sent` includes */
static uint64_t start_ns;
static double rate; /* queries per second, or 0 to send as fast as the server answers */
static uint32_t histogram[HISTOGRAM];
static int pausing; /* -p */
static unsigned burst; /* -b, or 0 */
static const char *interface; /* -x, or NULL */
static struct udp_frame frame_template;
static uint64_t idle_ns; /* the time spent spinning in wait_for_answers() */

static uint64_t clock_ns(clockid_t clock)
{
	struct timespec t;
	clock_gettime(clock, &t);
	return (uint64_t)t.tv_sec * 1000000000 + (uint64_t)t.tv_nsec;
}

static uint64_t now_ns(void)
{
	return clock_ns(CLOCK_MONOTONIC);
}

static void die(const char *what)
{
	perror(what);
	exit(1);
}

static void load(const char *path)
{
	int fd = open(path, O_RDONLY);
	struct stat st;
	if (fd < 0 || fstat(fd, &st) < 0 || st.st_size == 0)
		die(path);
	uint8_t *at = mmap(NULL, (size_t)st.st_size, PROT_READ | PROT_WRITE, MAP_PRIVATE | MAP_POPULATE, fd, 0);
	if (at == MAP_FAILED)
		die(path);
	const uint8_t *end = at + st.st_size;
	size_t room = (size_t)st.st_size / 4; /* an upper bound; untouched pages use no memory */
	queries = calloc(room, sizeof *queries);
	if (queries == NULL)
		die("memory for the queries");
	while (at + 4 <= end) {
		struct query *q = &queries[query_count++];
		q->length = (uint16_t)(at[0] << 8 | at[1]);
		q->rcode = at[2];
		q->expected = at[3];
		q->message = at + 4;
		at += 4 + q->length;
		if (q->length > QUERY_MAX || at > end) {
			fprintf(stderr, "%s: query %zu is too long\n", path, query_count);
			exit(1);
		}
	}
	close(fd);
}

static void open_xdp(struct sockaddr_in to)
{
	uint32_t source = htonl(ntohl(to.sin_addr.s_addr) + 1);
	frame_template = (struct udp_frame){
		.ethernet = {.ether_dhost = {2}, .ether_shost = {2}, .ether_type = htons(ETHERTYPE_IP)},
		.ip = {.version = 4, .ihl = 5, .ttl = 64, .protocol = IPPROTO_UDP, .saddr = source, .daddr = to.sin_addr.s_addr},
		.udp = {.dest = to.sin_port},
	};
	memcpy(frame_template.ethernet.ether_dhost + 2, &to.sin_addr, sizeof source);
	memcpy(frame_template.ethernet.ether_shost + 2, &source, sizeof source);
	xsk_open(interface);
}

static void open_lanes(const char *address, int port)
{
	struct sockaddr_in to = {.sin_family = AF_INET, .sin_port = htons((uint16_t)port)};
	if (inet_pton(AF_INET, address, &to.sin_addr) != 1) {
		fprintf(stderr, "not an IPv4 address: %s\n", address);
		exit(1);
	}
	lanes = calloc((size_t)lane_count, sizeof *lanes);
	if (lanes == NULL)
		die("memory for the sockets");
	if (interface != NULL) {
		open_xdp(to);
		return;
	}
	for (int i = 0; i < lane_count; i++) {
		int fd = socket(AF_INET, SOCK_DGRAM | SOCK_NONBLOCK, 0);
		int size = SOCKET_BUFFER;
		setsockopt(fd, SOL_SOCKET, SO_RCVBUF, &size, sizeof size);
		setsockopt(fd, SOL_SOCKET, SO_SNDBUF, &size, sizeof size);
		if (fd < 0 || connect(fd, (struct sockaddr *)&to, sizeof to) < 0)
			die("connect");
		lanes[i].fd = fd;
	}
}

/* Returns the server cookie that follows the given client cookie in a response, or NULL. */
static const uint8_t *find_cookie(const uint8_t *answer, size_t length, const uint8_t *client)
{
	const uint8_t option[4] = {0, OPTION_COOKIE, 0, CLIENT_COOKIE + SERVER_COOKIE};
	for (size_t at = 12; at + sizeof option + CLIENT_COOKIE + SERVER_COOKIE <= length; at++)
		if (memcmp(answer + at, option, sizeof option) == 0
		    && memcmp(answer + at + sizeof option, client, CLIENT_COOKIE) == 0)
			return answer + at + sizeof option + CLIENT_COOKIE;
	return NULL;
}

/* Obtains a server cookie by sending one query with only the client cookie, and copies it into all
 * ENDS_WITH_COOKIE queries. If the server returns no cookie, these queries stay unchanged. */
static void learn_cookie(void)
{
	uint8_t query[QUERY_MAX], answer[ANSWER_MAX], cookie[SERVER_COOKIE];
	size_t first = 0;
	while (first < query_count && (queries[first].expected & ENDS_WITH_COOKIE) == 0)
		first++;
	if (first == query_count || interface != NULL)
		return;
	size_t size = queries[first].length - (size_t)SERVER_COOKIE;
	memcpy(query, queries[first].message, size);
	uint8_t *client = query + size - CLIENT_COOKIE;
	/* Shorten the length of the cookie option, and then the RDLENGTH of the OPT record. */
	client[-1] = CLIENT_COOKIE;
	client[-5] = (uint8_t)(client[-5] - SERVER_COOKIE);
	struct pollfd polled = {.fd = lanes[0].fd, .events = POLLIN};
	if (send(lanes[0].fd, query, size, 0) < 0 || poll(&polled, 1, 1000) <= 0)
		return;
	ssize_t length = recv(lanes[0].fd, answer, sizeof answer, 0);
	const uint8_t *found = length < 0 ? NULL : find_cookie(answer, (size_t)length, client);
	if (found == NULL)
		return;
	memcpy(cookie, found, sizeof cookie);
	for (size_t i = first; i < query_count; i++)
		if ((queries[i].expected & ENDS_WITH_COOKIE) != 0)
			memcpy(queries[i].message + queries[i].length - SERVER_COOKIE, cookie, SERVER_COOKIE);
}

/* Returns the scheduled send time of the query that comes `ahead` positions after the next one. */
static uint64_t due_ns(unsigned ahead, uint64_t now)
{
	return rate > 0 ? start_ns + (uint64_t)((double)(sent + ahead) * 1e9 / rate) : now;
}

/* Sends datagrams, batching those of equal length with UDP_SEGMENT. They still arrive separately. */
static void send_all(int fd, struct iovec *datagrams, unsigned count)
{
	static struct iovec vectors[BATCH];
	static struct mmsghdr headers[BATCH];
	static _Alignas(struct cmsghdr) char controls[BATCH][CMSG_SPACE(sizeof(uint16_t))];
	unsigned messages = 0, placed = 0;
	for (unsigned i = 0; i < count; i++) {
		size_t length = datagrams[i].iov_len;
		if (length == 0)
			continue; /* already batched with an earlier datagram */
		unsigned first = placed;
		for (unsigned j = i; j < (pausing ? i + 1 : count); j++)
			if (datagrams[j].iov_len == length) {
				vectors[placed++] = datagrams[j];
				datagrams[j].iov_len = 0;
			}
		struct msghdr *header = &headers[messages].msg_hdr;
		*header = (struct msghdr){.msg_iov = &vectors[first], .msg_iovlen = placed - first};
		if (placed - first > 1) {
			header->msg_control = controls[messages];
			header->msg_controllen = sizeof controls[messages];
			struct cmsghdr *cut = CMSG_FIRSTHDR(header);
			*cut = (struct cmsghdr){.cmsg_level = SOL_UDP, .cmsg_type = UDP_SEGMENT, .cmsg_len = CMSG_LEN(sizeof(uint16_t))};
			memcpy(CMSG_DATA(cut), &(uint16_t){(uint16_t)length}, sizeof(uint16_t));
		}
		messages++;
	}
	for (unsigned done = 0; done < messages;) {
		int went = sendmmsg(fd, headers + done, messages - done, 0);
		if (went > 0)
			done += (unsigned)went;
		else if (errno == ECONNREFUSED)
			done++; /* treat the message as lost in transit */
		else if (errno != EAGAIN && errno != ENOBUFS)
			die("sendmmsg");
	}
}

/* Returns the Internet checksum (RFC 1071) of data that is padded with zeros to a multiple of 4 bytes. */
static uint16_t checksum(const uint8_t *data, size_t length, uint64_t sum)
{
	for (size_t at = 0; at < length; at += 4) {
		uint32_t word;
		memcpy(&word, data + at, sizeof word);
		sum += word;
	}
	return (uint16_t)~(sum % 0xffff);
}

static void send_frames(const struct iovec *datagrams, unsigned count)
{
	for (unsigned i = 0; i < count; i++) {
		size_t length = datagrams[i].iov_len;
		uint64_t address = (uint64_t)(XSK_RING + i) * XSK_FRAME;
		struct udp_frame *frame = (struct udp_frame *)(xsk.frames + address);
		const uint8_t *ip = xsk.frames + address + sizeof frame->ethernet;
		size_t udp_length = sizeof frame->udp + length;
		*frame = frame_template;
		memcpy(frame->payload, datagrams[i].iov_base, length);
		memset(frame->payload + length, 0, 4);
		frame->ip.tot_len = htons((uint16_t)(sizeof frame->ip + udp_length));
		frame->ip.check = checksum(ip, sizeof frame->ip, 0);
		frame->udp.source = htons((uint16_t)(0x8000 | (sent + i)));
		frame->udp.len = htons((uint16_t)udp_length);
		uint64_t pseudo_header = (uint64_t)frame->ip.saddr + frame->ip.daddr + htons(IPPROTO_UDP) + frame->udp.len;
		frame->udp.check = checksum(ip + sizeof frame->ip, udp_length, pseudo_header);
		xsk_enqueue((struct xdp_desc){.addr = address, .len = (uint32_t)(sizeof *frame + length)});
	}
	xsk_flush();
}

/* Frees the oldest ID. If its query is still unanswered, the query counts as lost. */
static void release_oldest(struct lane *lane)
{
	struct flight *flight = &lane->flights[lane->oldest_id++];
	if (flight->query != NULL) {
		flight->query = NULL;
		lane->under_way--;
		lost++;
	}
}

/* Returns the query that comes `ahead` positions after the next one. */
static const struct query *next_query(unsigned ahead)
{
	if (burst > 0)
		return &queries[(sent + ahead) / burst % query_count];
	return &queries[query_next + ahead < query_count ? query_next + ahead : (query_next + ahead) % query_count];
}

/* Overwrites the first label of the query's name with the number, in base 26. */
static void vary_name(uint8_t *message, uint64_t number)
{
	for (unsigned i = 1; i <= message[12]; i++, number /= 26)
		message[12 + i] = (uint8_t)('a' + number % 26);
}

/* Sends up to `count` queries and returns the number sent. */
static unsigned ask(struct lane *lane, unsigned count)
{
	static uint8_t buffers[BATCH][QUERY_MAX];
	static struct iovec datagrams[BATCH];
	uint64_t now = now_ns();
	unsigned n = 0;
	for (; n < count && n < BATCH; n++) {
		uint16_t id = (uint16_t)(lane->next_id + n);
		if ((uint16_t)(id + 1) == lane->oldest_id)
			release_oldest(lane); /* a lost query must not stall the socket when the IDs wrap around */
		const struct query *q = next_query(n);
		memcpy(buffers[n], q->message, q->length);
		if (burst > 0)
			vary_name(buffers[n], sent + n);
		buffers[n][0] = (uint8_t)(id >> 8);
		buffers[n][1] = (uint8_t)id;
		datagrams[n] = (struct iovec){buffers[n], q->length};
		if ((q->expected & HOSTILE) != 0) {
			hostile++;
		} else {
			lane->flights[id] = (struct flight){q, now, due_ns(n, now)};
			lane->under_way++;
		}
	}
	if (interface != NULL)
		send_frames(datagrams, n);
	else
		send_all(lane->fd, datagrams, n);
	lane->next_id = (uint16_t)(lane->next_id + n);
	query_next = (query_next + n) % query_count;
	sent += n;
	return n;
}

static int is_right(const uint8_t *answer, unsigned length, const struct query *q)
{
	unsigned question = 12;
	while (question < q->length && q->message[question] != 0)
		question += 1 + q->message[question];
	question += 5;
	int flags = answer[2] << 8 | answer[3];
	return (flags & 0x8000) != 0
		&& (flags & 0x0200) == 0
		&& (flags & 15) == q->rcode
		&& ((q->expected & HAS_ANSWER) != 0) == ((answer[6] | answer[7]) != 0)
		&& ((q->expected & HAS_AUTHORITY) == 0 || (answer[8] | answer[9]) != 0)
		&& ((q->expected & IS_AUTHORITATIVE) != 0) == ((flags & 0x0400) != 0)
		&& length >= question
		&& memcmp(answer + 12, q->message + 12, question - 12) == 0;
}

static void count_response(struct lane *lane, const uint8_t *answer, unsigned length, int check, uint64_t now)
{
	struct flight *flight = &lane->flights[answer[0] << 8 | answer[1]];
	if (length < 12 || flight->query == NULL)
		return; /* too short, too late, or a response to a malformed packet */
	if (check && !is_right(answer, length, flight->query))
		wrong++;
	uint64_t us = (now - flight->due_ns) / 1000;
	histogram[us < HISTOGRAM ? us : HISTOGRAM - 1]++;
	flight->query = NULL;
	lane->under_way--;
	answered++;
}

static unsigned collect_frames(struct lane *lane, int check)
{
	uint32_t count = xsk_pending(&xsk.rx);
	if (count == 0)
		return 0;
	for (uint32_t i = 0; i < count; i++) { /* the frames are in the cache of the server's core */
		__builtin_prefetch(xsk.frames + xsk_received(i).addr);
		__builtin_prefetch(xsk.frames + xsk_received(i).addr + 64);
	}
	uint64_t now = now_ns();
	for (uint32_t i = 0; i < count; i++) {
		struct xdp_desc received = xsk_received(i);
		const struct udp_frame *frame = xsk_udp(received);
		if (frame != NULL)
			count_response(lane, frame->payload, received.len - (unsigned)sizeof *frame, check, now);
	}
	xsk_release(count);
	return count;
}

/* Processes one batch of received responses and returns their number. */
static unsigned collect(struct lane *lane, int check)
{
	static uint8_t buffers[BATCH][ANSWER_MAX];
	static struct iovec vectors[BATCH];
	static struct mmsghdr headers[BATCH];
	if (interface != NULL)
		return collect_frames(lane, check);
	for (unsigned i = 0; i < BATCH && vectors[i].iov_base == NULL; i++) { /* only in the first call */
		vectors[i] = (struct iovec){buffers[i], ANSWER_MAX};
		headers[i].msg_hdr = (struct msghdr){.msg_iov = &vectors[i], .msg_iovlen = 1};
	}
	int came = recvmmsg(lane->fd, headers, BATCH, MSG_DONTWAIT, NULL);
	if (came <= 0)
		return 0;
	uint64_t now = now_ns();
	for (int i = 0; i < came; i++)
		count_response(lane, buffers[i], headers[i].msg_len, check, now);
	return (unsigned)came;
}

/* Counts the queries that have been unanswered for TIMEOUT_NS as lost, and frees their slots. */
static void expire(struct lane *lane)
{
	uint64_t now = now_ns();
	while (lane->oldest_id != lane->next_id) {
		struct flight *flight = &lane->flights[lane->oldest_id];
		if (flight->query != NULL && now - flight->sent_ns < TIMEOUT_NS)
			return;
		release_oldest(lane);
	}
}

static uint32_t percentile(double share)
{
	uint64_t wanted = (uint64_t)((double)answered * share), seen = 0;
	for (uint32_t us = 0; us < HISTOGRAM; us++) {
		seen += histogram[us];
		if (seen > wanted)
			return us;
	}
	return HISTOGRAM;
}

static uint64_t due_to_come(void)
{
	return sent - hostile - answered - lost;
}

static void wait_for_answers(int timeout_ms)
{
	static struct pollfd polled[SOCKETS_MAX];
	if (interface != NULL) {
		/* Spin on the clock. The server's core would pay for a wake-up, or for a contended ring. */
		for (uint64_t end = now_ns() + SPIN_NS; now_ns() < end;)
			continue;
		idle_ns += SPIN_NS;
		return;
	}
	for (int i = 0; i < lane_count; i++)
		polled[i] = (struct pollfd){.fd = lanes[i].fd, .events = POLLIN};
	poll(polled, (nfds_t)lane_count, timeout_ms);
}

static volatile sig_atomic_t told_to_end;

static void end_soon(int signal)
{
	(void)signal;
	told_to_end = 1;
}

int main(int argc, char **argv)
{
	signal(SIGTERM, end_soon);
	int check = 1;
	int option;
	while ((option = getopt(argc, argv, "upb:s:x:")) > 0) {
		if (option == 'u')
			check = 0;
		else if (option == 'p')
			pausing = 1;
		else if (option == 'b')
			burst = (unsigned)atoi(optarg);
		else if (option == 'x')
			interface = optarg;
		else if (option == 's')
			lane_count = atoi(optarg);
		else
			return 2;
	}
	if (argc < optind + 5 || lane_count < 1 || lane_count > SOCKETS_MAX) {
		fprintf(stderr, "Usage: %s [-u] [-p] [-b COUNT] [-s SOCKETS] [-x INTERFACE] ADDRESS PORT FILE SECONDS WINDOW [RATE]\n", argv[0]);
		return 2;
	}
	if (interface != NULL)
		lane_count = 1;
	char **arguments = argv + optind;
	double seconds = atof(arguments[3]);
	unsigned window = (unsigned)(atoi(arguments[4]) / lane_count);
	window = window > 0 ? window : 1;
	rate = argc > optind + 5 ? atof(arguments[5]) : 0;
	load(arguments[2]);
	open_lanes(arguments[0], atoi(arguments[1]));
	learn_cookie();
	uint64_t start_cpu_ns = clock_ns(CLOCK_THREAD_CPUTIME_ID);
	start_ns = now_ns();
	uint64_t end = start_ns + (uint64_t)(seconds * 1e9);
	uint64_t now = start_ns;
	uint64_t next_expiry = start_ns;
	do {
		unsigned moved = 0;
		for (int i = 0; i < lane_count; i++) {
			moved += collect(&lanes[i], check);
			unsigned room = lanes[i].under_way < window ? window - lanes[i].under_way : 0;
			if (rate > 0) {
				uint64_t due = (uint64_t)((double)(now - start_ns) * rate / 1e9);
				unsigned behind = due > sent ? (unsigned)(due - sent) : 0;
				room = behind < room ? behind : room;
			}
			/* At saturation, send only full batches: smaller ones would not reduce the server's work. */
			if (room >= BATCH || (rate > 0 && room > 0) || lanes[i].under_way == 0)
				moved += ask(&lanes[i], room);
		}
		now = now_ns();
		if (now > next_expiry) {
			for (int i = 0; i < lane_count; i++)
				expire(&lanes[i]);
			next_expiry = now + TIMEOUT_NS / 50;
		}
		if (moved == 0 && rate == 0)
			wait_for_answers(1);
		if (moved == 0 && (pausing || burst > 0)) {
			usleep(pausing ? PAUSE_US : BURST_PAUSE_US);
			now = now_ns();
		}
	} while (now < end && !told_to_end);
	uint64_t in_time = answered;
	seconds = (double)(now - start_ns) / 1e9;
	double busy = ((double)(clock_ns(CLOCK_THREAD_CPUTIME_ID) - start_cpu_ns) - (double)idle_ns) / 1e9 / seconds;
	uint64_t stop = now_ns() + TIMEOUT_NS;
	while (due_to_come() > 0 && now_ns() < stop) {
		wait_for_answers(10);
		for (int i = 0; i < lane_count; i++)
			collect(&lanes[i], check);
	}
	lost += due_to_come();
	printf("sent=%lu answered=%lu lost=%lu wrong=%lu hostile=%lu seconds=%.3f qps=%.0f p50_us=%u p99_us=%u p999_us=%u busy=%.2f\n",
		sent - hostile, answered, lost, wrong, hostile, seconds, (double)in_time / seconds,
		percentile(.5), percentile(.99), percentile(.999), busy);
	return 0;
}
