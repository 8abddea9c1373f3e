/*
 * Carries IPv4 packets between network namespaces, and delays each of them. Unlike a TCP proxy, it
 * also delays handshakes, acknowledgements and retransmissions. It needs no netem in the kernel.
 *
 * Creates the TUN interface "delay" in each namespace, and then prints "ready". A packet that is
 * routed to such an interface arrives in the namespace that has its destination address. Each line
 * of standard input sets the one-way delay in microseconds, which is initially 0. Packets are never
 * reordered. The program exits at the end of its input.
 *
 * Usage: delayline NAMESPACE-FILE ADDRESS [NAMESPACE-FILE ADDRESS]...
 */
#define _GNU_SOURCE
#include <arpa/inet.h>
#include <err.h>
#include <fcntl.h>
#include <linux/if_tun.h>
#include <net/if.h>
#include <netinet/ip.h>
#include <poll.h>
#include <sched.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/ioctl.h>
#include <sys/resource.h>
#include <time.h>
#include <unistd.h>

enum { NODES_MAX = 16, QUEUE_MAX = 16384, MTU = 1500, NANOS_PER_SECOND = 1000000000 };

struct packet {
	int64_t due_nanos;
	int destination_fd;
	ssize_t length;
	union {
		struct iphdr header;
		uint8_t bytes[MTU];
	};
};

static int nodes;
static in_addr_t addresses[NODES_MAX];
static struct pollfd inputs[NODES_MAX + 1]; /* the interfaces, followed by standard input */
static struct packet queue[QUEUE_MAX];
static uint64_t head, tail;
static int64_t delay_nanos;

static int64_t now_nanos(void)
{
	struct timespec now;
	clock_gettime(CLOCK_MONOTONIC, &now);
	return (int64_t)now.tv_sec * NANOS_PER_SECOND + now.tv_nsec;
}

static int create_interface(const char *namespace_file)
{
	int namespace = open(namespace_file, O_RDONLY);
	if (namespace < 0 || setns(namespace, CLONE_NEWNET) < 0)
		err(1, "cannot enter %s", namespace_file);
	close(namespace);
	struct ifreq request = {.ifr_name = "delay", .ifr_flags = IFF_TUN | IFF_NO_PI};
	int fd = open("/dev/net/tun", O_RDWR | O_NONBLOCK);
	if (fd < 0 || ioctl(fd, TUNSETIFF, &request) < 0)
		err(1, "cannot create a TUN interface in %s", namespace_file);
	return fd;
}

/* Queues the next packet of an interface. Packets for other destinations, such as IPv6, are dropped. */
static void receive(int fd)
{
	if (tail - head == QUEUE_MAX)
		errx(1, "more than %d packets are in flight", QUEUE_MAX);
	struct packet *packet = &queue[tail % QUEUE_MAX];
	packet->length = read(fd, packet->bytes, MTU);
	if (packet->length < (ssize_t)sizeof packet->header || packet->header.version != 4)
		return;
	for (int i = 0; i < nodes; i++) {
		if (addresses[i] == packet->header.daddr) {
			packet->destination_fd = inputs[i].fd;
			packet->due_nanos = now_nanos() + delay_nanos;
			tail++;
			return;
		}
	}
}

/* Delivers the packets that are due. Returns the time until the next packet is due, or one second. */
static struct timespec deliver(void)
{
	for (; head < tail; head++) {
		struct packet *packet = &queue[head % QUEUE_MAX];
		int64_t left = packet->due_nanos - now_nanos();
		if (left > 0)
			return (struct timespec){left / NANOS_PER_SECOND, left % NANOS_PER_SECOND};
		if (write(packet->destination_fd, packet->bytes, (size_t)packet->length) < 0)
			err(1, "cannot deliver a packet");
	}
	return (struct timespec){.tv_sec = 1};
}

int main(int argc, char **argv)
{
	nodes = (argc - 1) / 2;
	if (argc % 2 == 0 || nodes < 1 || nodes > NODES_MAX)
		errx(2, "usage: delayline NAMESPACE-FILE ADDRESS [NAMESPACE-FILE ADDRESS]...");
	for (int i = 0; i < nodes; i++) {
		inputs[i] = (struct pollfd){.fd = create_interface(argv[1 + 2 * i]), .events = POLLIN};
		addresses[i] = inet_addr(argv[2 + 2 * i]);
	}
	inputs[nodes] = (struct pollfd){.fd = STDIN_FILENO, .events = POLLIN};
	setvbuf(stdin, NULL, _IONBF, 0); /* ppoll would not see buffered lines */
	/* A real network does not slow down when the machines are busy. */
	if (setpriority(PRIO_PROCESS, 0, -20) < 0)
		warn("cannot raise the priority, so a busy machine will add to the delay");
	puts("ready");
	fflush(stdout);
	for (;;) {
		struct timespec timeout = deliver();
		if (ppoll(inputs, (nfds_t)nodes + 1, &timeout, NULL) <= 0)
			continue;
		for (int i = 0; i < nodes; i++) {
			if (inputs[i].revents)
				receive(inputs[i].fd);
		}
		if (inputs[nodes].revents) {
			char line[32];
			if (!fgets(line, sizeof line, stdin))
				return 0;
			delay_nanos = atoll(line) * 1000;
		}
	}
}
