import * as v from 'valibot'
import { DraftStore } from './drafts/DraftStore.ts'
import { isEmbedded } from './embedded.ts'

type FieldTexts = Readonly<Record<string, string>>

const textsSchema = v.fallback(v.record(v.string(), v.string()), {})
const stored = new DraftStore<FieldTexts>(
  'system.',
  (value) => v.parse(textsSchema, value),
  () => sessionStorage,
)

/** Returns the texts of the system that the user has entered last in this tab, so that the next form starts with them. */
export const readLastSystem = (topicId: string): FieldTexts | undefined =>
  isEmbedded ? undefined : stored.read(topicId)

/** A teacher's system may be that of an exam, so it is not kept after the tab is closed. */
export function rememberSystem(topicId: string, texts: FieldTexts): void {
  if (!isEmbedded) stored.write(topicId, texts, false)
}
