package io.swarmdns.admin.rpc;

import static io.swarmdns.admin.AdminRequests.assertFails;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.protobuf.UnknownFieldSet;
import io.grpc.Status;
import io.swarmdns.proto.Grant;
import java.util.Collections;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class GrantValidatorTest {
  private static Grant grant(String text) {
    return TextMessages.parse(Grant.class, text);
  }

  private static void assertInvalid(Grant grant, String reason) {
    assertFails(Status.Code.INVALID_ARGUMENT, reason, () -> GrantValidator.validate(grant));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          zones: "a.test"                                             | specify the operation
          verbs: [UPDATE, VERB_UNSPECIFIED]                           | specify the operation
          verbs: [UPDATE, 99]                                         | upgrade the node
          verbs: UPDATE keys: "!k"                                    | add a separate exception
          verbs: TRANSFER names: "a.test"                             | only update grants
          verbs: TRANSFER trees: "a.test"                             | only update grants
          verbs: TRANSFER key_name: true                              | only update grants
          verbs: TRANSFER key_tree: true                              | only update grants
          verbs: [UPDATE, TRANSFER] types: "A"                        | only update grants
          verbs: UPDATE types: "AXFR"                                 | meta-type
          verbs: UPDATE zones: "a.test" trees: "b.test"               | not in any of the zones
          verbs: UPDATE zones: "a.test" keys: "b.test" key_tree: true | not in any of the zones
          """)
  void anInvalidGrantIsRejected(String text, String reason) {
    assertInvalid(grant(text), reason);
  }

  @Test
  void anUnknownConditionIsRejectedInsteadOfDropped() {
    var field = UnknownFieldSet.Field.newBuilder().addVarint(1).build();
    var unknown = UnknownFieldSet.newBuilder().addField(99, field).build();

    assertInvalid(grant("verbs: UPDATE").toBuilder().setUnknownFields(unknown).build(), "upgrade");
  }

  @Test
  void aListHasAtMostAThousandEntries() {
    var longest = grant("verbs: UPDATE").toBuilder().addAllKeys(Collections.nCopies(1_000, "k"));

    assertEquals(grant("verbs: UPDATE keys: 'k.'"), GrantValidator.validate(longest.build()));
    assertInvalid(longest.addKeys("k").build(), "too many");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          # wanted                      | stored                         | requires TSIG
          key_name: true                | key_name: true                 | true
          key_name: true key_tree: true | key_tree: true                 | true
          key_name: true names: "a"     | key_name: true names: "a."     | false
          types: ["A", "ANY"]           | types: "ANY"                   | false
          zones: "a.test" keys: "k"     | zones: "a.test." keys: "k."    | false
          """)
  void aValidGrantIsNormalized(String wanted, String stored, boolean requiresTsig) {
    var validated = GrantValidator.validate(grant("verbs: UPDATE " + wanted));

    assertEquals(grant("verbs: UPDATE " + stored), validated);
    assertEquals(requiresTsig, GrantValidator.requiresTsig(validated));
  }
}
