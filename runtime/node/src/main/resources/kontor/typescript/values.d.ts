/** A BigDecimal with all its digits, such as "12.50". Intl.NumberFormat formats it exactly. */
export type Decimal = `${number}`;
export type DecimalInput = string | number | bigint;
export type LongInput = bigint | number;
export type TimeInput = string | Date;

interface Equality<T> {
  $eq?: T | null;
  $ne?: T | null;
  $in?: readonly (T | null)[];
  $nin?: readonly (T | null)[];
  $exists?: boolean;
}

interface Range<T> {
  $gt?: T;
  $gte?: T;
  $lt?: T;
  $lte?: T;
}

interface Search {
  $startsWith?: string;
  $contains?: string;
  /** Contains this text, ignoring case and accents. */
  $matches?: string;
  /** Matches each word of this text, in any order. */
  $words?: string;
}

export type Test<T, More = unknown> = T | null | (Equality<T> & More & { $not?: Test<T, More> });
export type OrderTest<T> = Test<T, Range<T>>;
export type TextTest<T> = Test<T, Range<T> & Search>;
export type ListTest<T> = Test<readonly T[], { $contains?: T }>;

export type NumberChange<T> = T | { $inc: T };
export type ListChange<T> = readonly T[] | { $append: T } | { $remove: T };

/** The conditions of a referenced noun, behind the name of the reference. */
export type Through<F extends string, W> = { [K in keyof W as `${F}.${K & string}`]: W[K] };
