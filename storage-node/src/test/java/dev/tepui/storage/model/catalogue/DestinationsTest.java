package dev.tepui.storage.model.catalogue;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DestinationsTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            s3://files/shop       | s3://files/shop/a                    | true
            s3://files/shop       | s3://files/shop                      | false
            s3://files/shop       | s3://files/shopping/                 | false
            s3://files/shop       | s3://files/shop/../web/              | false
            s3://files            | s3://files-2/                        | false
            https://a.example     | https://A.example:8443/path?q        | true
            https://a.example     | http://a.example/                    | false
            https://a.example     | https://a.example.b.example/         | false
            https://a.example     | https://a.example@b.example/         | false
            https://a.example     | https://a.example:443@b.example/     | false
            https://a.example:443 | https://a.example                    | true
            https://a.example:443 | https://a.example:8443               | false
            http://*.shop.svc     | http://hook.shop.svc/                | true
            http://*.shop.svc     | http://hook.workshop.svc/            | false
            http://*.shop.svc     | http://b.example/.shop.svc           | false
            kafka://broker        | kafka://broker:9092                  | true
            kafka://broker        | kafka://broker:9092,b.example:9092   | false
            kafka://broker        | kafka://broker:9092/,b.example:9092  | false
            """)
    void shouldMatchOnlyWhatThePatternNames(String pattern, String destination, boolean isAllowed) {
        assertThat(new Destinations(List.of(pattern)).contains(destination)).isEqualTo(isAllowed);
    }
}
