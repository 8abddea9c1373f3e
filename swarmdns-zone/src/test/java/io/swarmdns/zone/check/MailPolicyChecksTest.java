package io.swarmdns.zone.check;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.swarmdns.zone.name.DomainName;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MailPolicyChecksTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          a.test. | v=spf1 -all |
          a.test. | V=SPF1  +MX a:mail.a.test/24//64 ip4:192.0.2.0/24 ip6:2001:db8::/32 include:_spf.b.test. ~all |
          a.test. | v=spf1 exists:%{ir}.%{l1r+-}._spf.%{d} ra=postmaster redirect=b.test |
          a.test. | spf2.0/pra ~all |
          a.test. | v=spf1 a:%{d}%- exp=why.%{d} -all |
          a.test. | v=spf1 a a a a a a a a a a -all redirect=b.test |
          a.test. | v=spf1 ip4:192.0.2.01 | invalid term
          a.test. | v=spf1 include:%{z}.b.test | invalid term
          a.test. | v=spf1 include:%.b.test | invalid term
          a.test. | v=spf1 -all exp= | invalid term
          a.test. | v=spf1mx-all | does not start
          a.test. | "v=spf1 -all" | does not start
          a.test. | v=spf1 include: b.test -all | invalid term
          a.test. | v=spf1 include=b.test -all | invalid term
          a.test. | v=spf1 ip4:192.0.2.256 | invalid term
          a.test. | v=spf1 ip4:192.0.2.0/33 | invalid term
          a.test. | v=spf1 a:192.0.2.1 | invalid term
          a.test. | v=spf1 a a a a a a a a a a mx | more than 10
          _dmarc.a.test. | v=DMARC1; p=Reject; pct=100; fo=0:d; rua=mailto:a@a.test!10m, mailto:b@b.test; future=1; |
          b.test._report._dmarc.a.test. | v=DMARC1 |
          _dmarc.a.test. | v=DMARC1 |
          _dmarc.a.test. | v=DMARC1; p=reject; t=yes | invalid
          _dmarc.a.test. | v=dmarc1; p=none | does not start
          _dmarc.a.test. | v=DMARC1; p=none rua=mailto:a@a.test | invalid
          _dmarc.a.test. | v=DMARC1; p=none; rua=a@a.test | mailto: is missing
          _dmarc.a.test. | v=DMARC1; p=none; ruf=mailto:a@a.test,b@a.test | as in ruf=mailto:
          _dmarc.a.test. | p=none; v=DMARC1 | no record starts
          """)
  void onlyMalformedPoliciesAreReported(String owner, String text, @Nullable String problem) {
    var findings = new Findings();
    new MailPolicyChecks(DomainName.parse(owner), findings).check(List.of(text));
    assertTrue(
        findings.list().toString().contains(problem == null ? "[]" : problem),
        findings.list()::toString);
  }
}
