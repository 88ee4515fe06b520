package io.sluice.sql.expression;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.common.time.TimeBase;
import io.sluice.sql.SqlParser;
import io.sluice.sql.refusal.SqlException;
import io.sluice.sql.statement.Select;
import java.time.Instant;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ExpressionTextTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '~',
      quoteCharacter = '^',
      textBlock =
          """
          a+b                              ~ a + b
          (a)                              ~ a
          a - (b - c)                      ~ a - (b - c)
          (a - b) - c                      ~ a - b - c
          (a+b)*2                          ~ (a + b) * 2
          a*-2                             ~ a * -2
          a *-b                            ~ a * -b
          a*+2*-(b)                        ~ a * 2 * -b
          a* - 2                           ~ a* - 2
          a*b+c*2.5                        ~ a * b + c * 2.5
          -(a+b) % d.s                     ~ -(a + b) % d.s
          - - a                            ~ -(-a)
          -(-2) - - -2 + -a                ~ -(-2) - 2 + -a
          Count( a+1 , 'k'='v' )           ~ Count(a + 1, "k"="v")
          cast(a as INT32)                 ~ CAST(a AS INT32)
          cast(a as 'INT32')               ~ CAST(a AS INT32)
          substring(a,1, 2)                ~ SUBSTRING(a,1,2)
          substring(a from 1 for 2)        ~ SUBSTRING(a FROM 1 FOR 2)
          Round(a)+round( a , -1 )         ~ ROUND(a) + ROUND(a,-1)
          replace(a,'x','y')               ~ REPLACE(a, 'x', 'y')
          a = 'it''s'                      ~ a = "it's"
          a + 5. + .5                      ~ a + 5. + .5
          a in (1,'x')                     ~ a IN (1,x)
          (a>1)=true                       ~ a > 1 = true
          a>1=true=b                       ~ a > 1 = true = b
          a>(b=true)                       ~ a > (b = true)
          a+1>b is null                    ~ a + 1 > b IS NULL
          a>1 in (true)                    ~ (a > 1) IN (true)
          a like 'x%' = true               ~ (a LIKE 'x%') = true
          (a or b) is null                 ~ (a | b) IS NULL
          a is null is not null            ~ a IS NULL IS NOT NULL
          a+1 between b-1 and (b=c)        ~ a + 1 BETWEEN b - 1 AND (b = c)
          not a is null                    ~ !(a IS NULL)
          not ! a                          ~ !(!a)
          !a is null                       ~ !a IS NULL
          !a = b                           ~ !a = b
          not a = b                        ~ !(a = b)
          a between 1 and 2                ~ a BETWEEN 1 AND 2
          case when a>1 then 'x' else b end ~ CASE WHEN a > 1 THEN "x" ELSE b END
          """)
  void asColumnsAreNamed(String written, String named) throws SqlException {
    Select select =
        (Select)
            SqlParser.parse("select " + written + " from root.x", TimeBase.UTC_MS, Instant.EPOCH);
    assertThat(ExpressionText.of(select.columns().get(0).value())).isEqualTo(named);
  }
}
