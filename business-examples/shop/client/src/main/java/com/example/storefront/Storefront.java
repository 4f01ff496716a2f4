package com.example.storefront;

import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;

/** A web shop's back end. It keeps no data: the node does. */
@SpringBootApplication
public class Storefront {
    public static void main(String[] arguments) {
        SpringApplication.run(Storefront.class, arguments);
    }
}
