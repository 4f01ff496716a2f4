package com.example.storefront;

import java.time.Duration;
import kontor.client.KontorClient;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.context.annotation.Bean;

/** A web shop's back end. It keeps no data: the node does. */
@SpringBootApplication
public class Storefront {
    public static void main(String[] arguments) {
        SpringApplication.run(Storefront.class, arguments);
    }

    /** One client for all requests; Spring closes it. */
    @Bean
    KontorClient kontor(
            @Value("${kontor.url}") String[] nodes,
            @Value("${kontor.key}") String key,
            @Value("${kontor.patience}") Duration patience) {
        return KontorClient.at(nodes).key(key).patience(patience).build();
    }
}
