import * as v from 'valibot'
import { descendingBy } from '../../../engine/text/collections.ts'
import { loadProtocolDraft } from '../../../loading/protocolCode.ts'
import { createDraftId, DraftStore } from '../../../store/drafts/DraftStore.ts'

const draftSchema = v.object({
  id: v.string(),
  /** The built-in scenario that the code was edited from, or '' for a scenario from a link or a file. */
  example: v.string(),
  title: v.string(),
  /** The text in the editor, which may have an error. */
  text: v.string(),
  /** The code of the last run without errors. The editor shows the draft whenever a run of this code is open. */
  runSource: v.string(),
  /** The part of the URL after `#` that opens the run of `runSource`. */
  runPath: v.pipe(v.string(), v.startsWith('/custom/')),
  /** The scenario of a file or link whose code had an error. Once the code is fixed, it runs in this scenario. */
  refusedScenario: v.optional(v.looseObject({ actions: v.array(v.unknown()) })),
  /** Set by "Reset to the example". The editor then shows the draft only on request. */
  isSetAside: v.boolean(),
  savedAt_ms: v.number(),
})

/** Code that the user has typed. Opening a link, a file or an example never overwrites a draft. */
export type ProtocolDraft = Readonly<v.InferOutput<typeof draftSchema>>

export const protocolDrafts = new DraftStore<ProtocolDraft>('protocolDraft.', (stored) =>
  loadProtocolDraft(v.parse(draftSchema, stored)),
)

/**
 * Remembers which draft this browser tab showed last, and for which run. Each tab needs its own record, because two
 * tabs can show the same draft beside different runs. The store has a single entry, with the id ''.
 */
export const lastDraftOfBrowserTab = new DraftStore(
  'openProtocolDraft',
  v.parser(v.pick(draftSchema, ['id', 'example', 'runSource'])),
  () => sessionStorage,
)

/** Returns all drafts, newest first. */
export function listProtocolDrafts(): ProtocolDraft[] {
  return protocolDrafts
    .listIds()
    .flatMap((id) => protocolDrafts.read(id) ?? [])
    .sort(descendingBy('savedAt_ms'))
}

/** Returns whether the draft will survive a reload. */
export const saveProtocolDraft = (draft: ProtocolDraft): boolean => protocolDrafts.write(draft.id, draft)

/** Returns a function that restores the draft, unless another tab has saved a newer text of it in the meantime. */
export function deleteProtocolDraft(id: string): () => void {
  const deleted = protocolDrafts.read(id)
  protocolDrafts.delete(id)
  return () => {
    if (deleted !== undefined && protocolDrafts.read(id) === undefined) saveProtocolDraft(deleted)
  }
}

export function createProtocolDraft(fields: Omit<ProtocolDraft, 'id' | 'isSetAside' | 'savedAt_ms'>): ProtocolDraft {
  return { ...fields, id: createDraftId(), isSetAside: false, savedAt_ms: Date.now() }
}
