package io.swarmdns.authority.notify;

import io.swarmdns.authority.client.ServerAddress;

/// A server that is told when zones change.
public record SecondaryServer(ServerAddress address, NotifyOptions options) {}
