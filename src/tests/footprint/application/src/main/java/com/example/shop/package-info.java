/**
 * An application that uses no feature of Roster. Begin with {@code ShopApplication}.
 */
@NullMarked
package com.example.shop;

import org.jspecify.annotations.NullMarked;
