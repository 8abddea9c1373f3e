package io.swarmdns.ctl.edit;

import io.swarmdns.proto.Committed;
import io.swarmdns.proto.ImportProgress;
import io.swarmdns.proto.NodeLive;

/// Is told how an edit gets on.
interface SubmissionListener {
  void committed(Committed committed);

  void nodeStatus(NodeLive node);

  void importing(ImportProgress progress);

  /// Something failed, and the edit is tried again.
  void retrying(String why);
}
