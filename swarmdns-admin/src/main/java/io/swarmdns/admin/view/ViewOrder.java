package io.swarmdns.admin.view;

import io.swarmdns.proto.View;
import java.util.ArrayList;
import java.util.List;

/// Assigns the positions of views. The positions have gaps, so that placing one view does not
/// rewrite the others, which together can be too large for a log entry.
public final class ViewOrder {
  private static final int GAP = 1 << 20;

  private ViewOrder() {}

  /// Inserts a view at an index, and returns all views in order, with their positions.
  ///
  /// @param others the other views, in order
  public static List<View> insert(List<View> others, int index, View view) {
    long lower = index == 0 ? 0 : others.get(index - 1).getPosition();
    long upper = index == others.size() ? lower + 2L * GAP : others.get(index).getPosition();
    boolean isInPlace = lower < view.getPosition() && view.getPosition() < upper;
    long position = isInPlace ? view.getPosition() : (lower + upper) / 2;
    var all = new ArrayList<>(others);
    all.add(index, view.toBuilder().setPosition((int) position).build());
    if (position == lower || position > Integer.MAX_VALUE) {
      for (int i = 0; i < all.size(); i++) {
        all.set(i, all.get(i).toBuilder().setPosition((i + 1) * GAP).build());
      }
    }
    return all;
  }
}
