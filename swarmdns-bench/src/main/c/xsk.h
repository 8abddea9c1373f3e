/*
 * One AF_XDP socket in copy mode that receives every frame of an interface with a single queue.
 * The XDP program is detached when the process exits. Errors end the process.
 */
#include <errno.h>
#include <linux/bpf.h>
#include <linux/if_link.h>
#include <linux/if_xdp.h>
#include <net/ethernet.h>
#include <net/if.h>
#include <netinet/ip.h>
#include <netinet/udp.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/mman.h>
#include <sys/socket.h>
#include <sys/syscall.h>
#include <unistd.h>

enum { XSK_RING = 1024, XSK_FRAME = 2048, XSK_SEND_FRAMES = 64, XSK_BIND_ATTEMPTS = 500 };

struct __attribute__((packed, may_alias)) udp_frame {
	struct ether_header ethernet;
	struct iphdr ip;
	struct udphdr udp;
	uint8_t payload[];
};

struct xsk_ring {
	uint32_t *producer, *consumer;
	void *entries;
};

static struct {
	int fd;
	uint8_t *frames; /* XSK_RING frames for receiving, followed by XSK_SEND_FRAMES for sending */
	struct xsk_ring fill, completion, rx, tx;
} xsk;

static inline int xsk_require(long result, const char *action)
{
	if (result < 0) {
		perror(action);
		exit(1);
	}
	return (int)result;
}

static inline uint32_t xsk_pending(const struct xsk_ring *ring)
{
	return __atomic_load_n(ring->producer, __ATOMIC_ACQUIRE) - __atomic_load_n(ring->consumer, __ATOMIC_ACQUIRE);
}

static inline void xsk_advance(uint32_t *index, uint32_t count)
{
	__atomic_store_n(index, *index + count, __ATOMIC_RELEASE);
}

static inline struct xsk_ring xsk_map(int option, off_t page, struct xdp_ring_offset at, size_t entry_size)
{
	xsk_require(setsockopt(xsk.fd, SOL_XDP, option, &(int){XSK_RING}, sizeof(int)), "creating an AF_XDP ring");
	uint8_t *map = mmap(NULL, at.desc + XSK_RING * entry_size, PROT_READ | PROT_WRITE, MAP_SHARED, xsk.fd, page);
	xsk_require(map == MAP_FAILED ? -1 : 0, "mapping an AF_XDP ring");
	return (struct xsk_ring){(uint32_t *)(map + at.producer), (uint32_t *)(map + at.consumer), map + at.desc};
}

static inline int xsk_bpf(int command, union bpf_attr *attributes, const char *action)
{
	return xsk_require(syscall(SYS_bpf, command, attributes, sizeof *attributes), action);
}

/* Attaches the program `return bpf_redirect_map(sockets, 0, XDP_PASS)`. */
static inline void xsk_attach(unsigned interface)
{
	static union bpf_attr map, entry, program, link; /* static, because unused bytes must be zero */
	static uint32_t queue;
	map.map_type = BPF_MAP_TYPE_XSKMAP;
	map.key_size = map.value_size = sizeof(uint32_t);
	map.max_entries = 1;
	int sockets = xsk_bpf(BPF_MAP_CREATE, &map, "creating the socket map");
	entry.map_fd = (uint32_t)sockets;
	entry.key = (uintptr_t)&queue;
	entry.value = (uintptr_t)&xsk.fd;
	xsk_bpf(BPF_MAP_UPDATE_ELEM, &entry, "filling the socket map");
	struct bpf_insn code[] = {
		{.code = BPF_LD | BPF_DW | BPF_IMM, .dst_reg = 1, .src_reg = BPF_PSEUDO_MAP_FD, .imm = sockets},
		{0},
		{.code = BPF_ALU64 | BPF_MOV | BPF_K, .dst_reg = 2, .imm = 0},
		{.code = BPF_ALU64 | BPF_MOV | BPF_K, .dst_reg = 3, .imm = XDP_PASS},
		{.code = BPF_JMP | BPF_CALL, .imm = BPF_FUNC_redirect_map},
		{.code = BPF_JMP | BPF_EXIT},
	};
	program.prog_type = BPF_PROG_TYPE_XDP;
	program.insns = (uintptr_t)code;
	program.insn_cnt = sizeof code / sizeof *code;
	program.license = (uintptr_t)"";
	link.link_create.prog_fd = (uint32_t)xsk_bpf(BPF_PROG_LOAD, &program, "loading the XDP program");
	link.link_create.target_ifindex = interface;
	link.link_create.attach_type = BPF_XDP;
	link.link_create.flags = XDP_FLAGS_DRV_MODE;
	xsk_bpf(BPF_LINK_CREATE, &link, "attaching the XDP program");
}

static inline void xsk_open(const char *interface)
{
	static _Alignas(65536) uint8_t frames[(XSK_RING + XSK_SEND_FRAMES) * XSK_FRAME];
	static struct xdp_umem_reg memory = {.len = sizeof frames, .chunk_size = XSK_FRAME};
	memory.addr = (uintptr_t)frames;
	xsk.frames = frames;
	xsk.fd = xsk_require(socket(AF_XDP, SOCK_RAW, 0), "opening an AF_XDP socket");
	xsk_require(setsockopt(xsk.fd, SOL_XDP, XDP_UMEM_REG, &memory, sizeof memory), "registering the frames");
	struct xdp_mmap_offsets at;
	xsk_require(getsockopt(xsk.fd, SOL_XDP, XDP_MMAP_OFFSETS, &at, &(socklen_t){sizeof at}), "reading the ring layout");
	xsk.fill = xsk_map(XDP_UMEM_FILL_RING, XDP_UMEM_PGOFF_FILL_RING, at.fr, sizeof(uint64_t));
	xsk.completion = xsk_map(XDP_UMEM_COMPLETION_RING, XDP_UMEM_PGOFF_COMPLETION_RING, at.cr, sizeof(uint64_t));
	xsk.rx = xsk_map(XDP_RX_RING, XDP_PGOFF_RX_RING, at.rx, sizeof(struct xdp_desc));
	xsk.tx = xsk_map(XDP_TX_RING, XDP_PGOFF_TX_RING, at.tx, sizeof(struct xdp_desc));
	for (uint64_t i = 0; i < XSK_RING; i++)
		((uint64_t *)xsk.fill.entries)[i] = i * XSK_FRAME;
	xsk_advance(xsk.fill.producer, XSK_RING);
	struct sockaddr_xdp queue = {.sxdp_family = AF_XDP, .sxdp_flags = XDP_COPY, .sxdp_ifindex = if_nametoindex(interface)};
	/* The kernel releases the queue of the previous run asynchronously. */
	for (int attempt = 1; bind(xsk.fd, (struct sockaddr *)&queue, sizeof queue) < 0; attempt++) {
		xsk_require(errno == EBUSY && attempt < XSK_BIND_ATTEMPTS ? 0 : -1, interface);
		usleep(10000);
	}
	xsk_attach(queue.sxdp_ifindex);
}

/* Returns the descriptor of a received frame. `index` must be below xsk_pending(&xsk.rx). */
static inline struct xdp_desc xsk_received(uint32_t index)
{
	return ((struct xdp_desc *)xsk.rx.entries)[(*xsk.rx.consumer + index) % XSK_RING];
}

/* Returns the frame if it carries UDP over IPv4, or NULL. */
static inline struct udp_frame *xsk_udp(struct xdp_desc received)
{
	struct udp_frame *frame = (struct udp_frame *)(xsk.frames + received.addr);
	return received.len >= sizeof *frame && frame->ethernet.ether_type == htons(ETHERTYPE_IP)
		&& frame->ip.protocol == IPPROTO_UDP ? frame : NULL;
}

/* Returns the oldest `count` received frames to the kernel. */
static inline void xsk_release(uint32_t count)
{
	for (uint32_t i = 0; i < count; i++)
		((uint64_t *)xsk.fill.entries)[(*xsk.fill.producer + i) % XSK_RING] = xsk_received(i).addr;
	xsk_advance(xsk.rx.consumer, count);
	xsk_advance(xsk.fill.producer, count);
}

static inline void xsk_enqueue(struct xdp_desc frame)
{
	((struct xdp_desc *)xsk.tx.entries)[*xsk.tx.producer % XSK_RING] = frame;
	xsk_advance(xsk.tx.producer, 1);
}

/* Sends the queued frames. For a veth device, the kernel copies them, so they can be reused at once. */
static inline void xsk_flush(void)
{
	while (xsk_pending(&xsk.tx) > 0) {
		ssize_t result = sendto(xsk.fd, NULL, 0, MSG_DONTWAIT, NULL, 0);
		if (result < 0 && errno != EAGAIN && errno != EBUSY && errno != ENOBUFS)
			xsk_require(result, "sending through AF_XDP");
		xsk_advance(xsk.completion.consumer, xsk_pending(&xsk.completion));
	}
}
