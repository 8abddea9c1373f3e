/// Compares a cluster with a model of zones and settings, under random operations. Start with
/// [io.swarmdns.admin.model.LifeCycleModelTest].
package io.swarmdns.admin.model;
