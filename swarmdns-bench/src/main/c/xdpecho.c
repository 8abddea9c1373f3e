/*
 * Like echo.c, but through AF_XDP: returns every UDP datagram over IPv4 with the QR bit set.
 *
 * Usage: xdpecho INTERFACE
 */
#define _GNU_SOURCE
#include <poll.h>
#include <string.h>

#include "xsk.h"

enum { BATCH = 32 };

static void reverse(struct udp_frame *frame)
{
	struct udp_frame query = *frame;
	memcpy(frame->ethernet.ether_dhost, query.ethernet.ether_shost, ETH_ALEN);
	memcpy(frame->ethernet.ether_shost, query.ethernet.ether_dhost, ETH_ALEN);
	frame->ip.saddr = query.ip.daddr;
	frame->ip.daddr = query.ip.saddr;
	frame->udp.source = query.udp.dest;
	frame->udp.dest = query.udp.source;
	frame->udp.check = 0;
	frame->payload[2] |= 0x80;
}

int main(int argc, char **argv)
{
	if (argc != 2) {
		fprintf(stderr, "Usage: %s INTERFACE\n", argv[0]);
		return 2;
	}
	xsk_open(argv[1]);
	for (;;) {
		uint32_t count = xsk_pending(&xsk.rx);
		if (count == 0)
			poll(&(struct pollfd){.fd = xsk.fd, .events = POLLIN}, 1, -1);
		count = count < BATCH ? count : BATCH;
		for (uint32_t i = 0; i < count; i++) {
			struct udp_frame *frame = xsk_udp(xsk_received(i));
			if (frame != NULL) {
				reverse(frame);
				xsk_enqueue(xsk_received(i));
			}
		}
		xsk_flush();
		xsk_release(count);
	}
}
