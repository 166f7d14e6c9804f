// Reads the fields that several lessons share.
import { formatCount } from '../../../engine/text/plural.ts'
import type { DhtId } from '../../../protocols/dht/identifiers.ts'
import type { ProblemFieldReader, ProblemFieldTexts } from '../../definition.ts'
import type { PracticeRing } from '../ring.ts'
import { readNamedId, withTypedNotation } from '../typedIds.ts'

/** Some built-in lessons come before fingers. A user who starts from their ring should still get the default rule. */
export const DEFAULT_ROUTING_RULE: ProblemFieldTexts = { rule: 'beforeKey' }

/** Reads the field `key`. The returned ring has the key's name or prefix in its notation. */
export function readLessonKey(ring: PracticeRing, fields: ProblemFieldReader): { ring: PracticeRing; key: DhtId } {
  const key = readNamedId(fields, 'key', ring, 'key')
  return { ring: withTypedNotation(ring, 'key', fields.texts.key, [key]), key: key.id }
}

export function requireNodes({ nodes }: PracticeRing, fields: ProblemFieldReader, count: number, reason: string): void {
  if (nodes.length < count) fields.refuse('nodes', `Enter at least ${formatCount(count, 'node')}, ${reason}.`)
}
