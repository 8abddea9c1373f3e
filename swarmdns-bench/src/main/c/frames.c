/*
 * Sends the Ethernet frames on standard input unchanged. Each frame is preceded by its length, a
 * u16 in network byte order. Prints the number of frames that the interface accepted.
 *
 * Usage: frames INTERFACE
 */
#include <arpa/inet.h>
#include <linux/if_packet.h>
#include <net/if.h>
#include <stdint.h>
#include <stdio.h>
#include <sys/socket.h>

int main(int argc, char **argv)
{
	static uint8_t frame[UINT16_MAX];
	if (argc != 2) {
		fprintf(stderr, "Usage: %s INTERFACE\n", argv[0]);
		return 2;
	}
	struct sockaddr_ll link = {.sll_family = AF_PACKET, .sll_ifindex = (int)if_nametoindex(argv[1])};
	int fd = socket(AF_PACKET, SOCK_RAW, 0);
	if (link.sll_ifindex == 0 || fd < 0 || bind(fd, (struct sockaddr *)&link, sizeof link) < 0) {
		perror(argv[1]);
		return 1;
	}
	unsigned long sent = 0;
	uint16_t length;
	while (fread(&length, sizeof length, 1, stdin) == 1 && fread(frame, ntohs(length), 1, stdin) == 1)
		sent += send(fd, frame, ntohs(length), 0) > 0;
	printf("sent=%lu\n", sent);
	return 0;
}
