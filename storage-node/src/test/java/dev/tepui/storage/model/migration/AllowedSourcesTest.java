package dev.tepui.storage.model.migration;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AllowedSourcesTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            *                                 | true
            none                              | false
            eu-west-1/Orders                  | true
            eu-west-1/Carts, eu-west-1/Orders | true
            eu-west-1/*                       | true
            eu-west-1/Ord*                    | true
            eu-west-1/Order                   | false
            eu-west-1/orders                  | false
            us-east-1/*                       | false
            """)
    void shouldMatchTheRegionAndTheTable(String allowed, boolean expected) {
        assertThat(AllowedSources.parse(allowed).contains("eu-west-1", "Orders"))
                .isEqualTo(expected);
    }
}
