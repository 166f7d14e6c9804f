// Reads the user's actions that are stored outside a file. The lab's schema validates them when they are replayed.

import * as v from 'valibot'
import { fieldsOf } from '../engine/text/fields.ts'
import { upgradeAnswer, upgradeBranchOfLink } from '../upgrade/upgradeDocument.ts'

/** Returns the fields of one branch in a link. */
export const readBranchOfLink = (entry: unknown): Readonly<Record<string, unknown>> =>
  fieldsOf(upgradeBranchOfLink(entry))

/** The schema of a student's answers in the browser's storage, by item ID. */
export const storedAnswersSchema = v.record(v.string(), v.pipe(v.unknown(), v.transform(upgradeAnswer)))
