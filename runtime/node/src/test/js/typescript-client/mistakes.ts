// This file is only compiled.

import type { Kontor } from "./kontor-client/index.js";

export async function mistakes({ db, ask, live }: Kontor) {
  // @ts-expect-error The field is misspelt.
  await db.Loan.list({ where: { status: "late", amout: 1 } });
  // @ts-expect-error The enum has no such constant.
  await db.Loan.list({ where: { $or: [{ status: { $in: ["lost"] } }] } });
  // @ts-expect-error A number has no words.
  await db.Loan.count({ where: { amount: { $words: "a" } } });
  // @ts-expect-error The role does not see this field.
  await db.Loan.count({ where: { "borrower.score": 1 } });
  // @ts-expect-error A condition does not follow a list.
  await db.Loan.count({ where: { "guarantors.country": "CH" } });
  // @ts-expect-error The field is no reference.
  live.Loan.list({ expand: ["status"] });
  // @ts-expect-error The field is not numeric.
  await db.Loan.sums({ sum: ["status"] });
  // @ts-expect-error The role only reads borrowers.
  await db.Borrower.delete("ada");
  // @ts-expect-error The amount is missing.
  await ask("Loan.repay", { id: "l" });
  for await (const { state, expanded } of db.Loan.all({ expand: ["borrower"] })) {
    // @ts-expect-error The row may be hidden.
    console.log(expanded.borrower.id);
    // @ts-expect-error The name may be erased.
    console.log(expanded.borrower?.state.name.length);
    // @ts-expect-error The reference is not expanded.
    console.log(expanded.guarantors);
    // @ts-expect-error Neither is the second level.
    console.log(expanded.borrower?.expanded.branch);
    // @ts-expect-error Arithmetic would round.
    console.log(state.amount * 2);
  }
}
