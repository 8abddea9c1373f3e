/*
 * Simulates a slow disk, as a library for LD_PRELOAD. Each sync is delayed by one millisecond per
 * byte of the file that SLOW_SYNC_FILE names. Deleting that file ends all delays.
 */
#include <stdlib.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <unistd.h>

enum { POLL_MILLIS = 20 };

static void delay(void)
{
	const char *path = getenv("SLOW_SYNC_FILE");
	struct stat file;
	for (off_t millis = 0; path && stat(path, &file) == 0 && millis < file.st_size; millis += POLL_MILLIS)
		usleep(POLL_MILLIS * 1000);
}

int fsync(int fd)
{
	delay();
	return syscall(SYS_fsync, fd);
}

int fdatasync(int fd)
{
	delay();
	return syscall(SYS_fdatasync, fd);
}
