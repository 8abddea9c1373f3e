package io.swarmdns.admin.model;

import org.junit.jupiter.api.Test;

/// The counts in previews omit the signer's records, like the list of zones.
class RecordCountsTest extends TimedChangesFixture {
  private void sign() throws Exception {
    ctl(0, "zone sign a.test");
    cluster.settle("");
  }

  @Test
  void aDeletionCountsDnssecRecordsOnlyInJson() throws Exception {
    assertMentions(ctl(0, "zone delete a.test --dry-run"), "along with its 4 records\n");
    sign();

    var preview = ctl(0, "zone delete a.test --dry-run");

    assertMentions(preview, "along with its 4 records (not counting DNSSEC)");
    long lines = preview.lines().filter(line -> line.startsWith("-")).count();
    assertMentions(ctl(0, "zone delete a.test --dry-run -o json"), "\"records_removed\":" + lines);
  }

  @Test
  void anImportOfANewZoneOmitsDnssecRecords() throws Exception {
    write(
        "signed.txt",
        ZoneOperations.apex(1)
            + """
            @ 60 NSEC @ NS SOA RRSIG NSEC DNSKEY
            @ 60 DNSKEY 257 3 15 l02Woi0iS8Aa25FQkUd9RMzZHJpBoRQwAQEX1SxZJA4=
            @ 60 RRSIG SOA 15 2 60 20600101000000 20200101000000 3613 @ AAAA
            """);

    assertMentions(
        ctl(0, "zone import b.test ~/dns/signed.txt --dry-run"),
        ": 2 records added, 0 removed (not counting DNSSEC)");
  }

  @Test
  void anImportAndARollbackOfASignedZoneCountOnlyTheEditedRecords() throws Exception {
    write("unsigned.txt", ctl(0, "zone export a.test"));
    sign();
    ctl(0, "record add a.test new A 192.0.2.7");

    var counts = ": 0 records added, 1 removed";
    assertMentions(ctl(0, "zone rollback a.test --dry-run"), counts);
    assertMentions(ctl(0, "zone import a.test ~/dns/unsigned.txt --dry-run"), counts);
  }
}
