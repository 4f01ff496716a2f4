package com.example.storefront;

import static kontor.sdk.Do.where;

import java.math.BigDecimal;
import java.util.List;
import kontor.client.CallFailedException;
import kontor.client.KontorClient;
import kontor.examples.vocabulary.$;
import kontor.examples.vocabulary.Cart;
import kontor.examples.vocabulary.Order;
import kontor.examples.vocabulary.Product;
import org.springframework.http.HttpStatus;
import org.springframework.http.ProblemDetail;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.ExceptionHandler;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.ResponseStatus;
import org.springframework.web.bind.annotation.RestController;

/** The catalogue, the checkout, and the state of an order. Sessions and sign-in are left out. */
@RestController
class ShopController {
    private final KontorClient kontor;

    record Article(String id, String name, BigDecimal price) {}

    record Progress(Order.Status status, BigDecimal total) {}

    ShopController(KontorClient kontor) {
        this.kontor = kontor;
    }

    @GetMapping("/products")
    List<Article> products() {
        var inStock = where($.Product.status.not(Product.Status.RETIRED), $.Product.inventory.above(0L));
        return kontor.list($.Product, inStock, $.Product.price.ascending(), 50).stream()
                .map(product -> new Article(product.id(), product.name(), product.price()))
                .toList();
    }

    /** The cart's id is the key, so that a second click, or a retry after a restart of this program, orders nothing. */
    @PostMapping("/checkout")
    @ResponseStatus(HttpStatus.ACCEPTED)
    void checkout(@RequestBody Cart.Checkout cart) {
        kontor.send($.Cart.checkout, cart, "checkout of " + cart.id());
    }

    @GetMapping("/orders/{id}")
    ResponseEntity<Progress> order(@PathVariable String id) {
        return ResponseEntity.of(kontor.find($.Order, id).map(order -> new Progress(order.status(), order.total())));
    }

    /** A refusal of the customer's input is passed on. Anything else is this program's trouble. */
    @ExceptionHandler
    ProblemDetail failed(CallFailedException failure) {
        var refused = failure.status() == 409 || failure.status() == 422;
        var problem = ProblemDetail.forStatus(refused ? failure.status() : 503);
        problem.setProperty("code", failure.code());
        problem.setProperty("errors", failure.problems());
        return problem;
    }
}
