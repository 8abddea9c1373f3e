/// A swarm that Prometheus watches with config/alerts.yaml: what whoever is on call is told when
/// things break, and that nobody is woken by ordinary work.
@NullMarked
package io.swarmdns.bench.oncall;

import org.jspecify.annotations.NullMarked;
