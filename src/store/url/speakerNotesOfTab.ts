import { withoutGuessedSubjects } from '../../engine/scenario/guessedSubjects.ts'
import type { ScenarioKeyStep } from '../../engine/scenario/scenario.ts'
import { isObject } from '../../engine/scenario/schemaHelpers.ts'
import { withoutNotes } from '../../engine/scenario/speakerNotes.ts'
import { fnv1aHash } from '../../engine/text/fnv1aHash.ts'
import { writeToStorage } from '../drafts/browserStorage.ts'
import { isStorageShared } from '../drafts/isStorageShared.ts'
import { isAppCopyIframe, isEmbedded } from '../embedded.ts'

// A link never contains speaker notes. The tab that writes the link keeps them, so that they survive Back. They also
// survive a reload, unless other pages could read them in the storage.

const notesByKey = new Map<string, readonly unknown[]>()

const formatKey = (keyStepsInLink: readonly unknown[]): string =>
  `clusterscope.notes.${fnv1aHash(JSON.stringify(keyStepsInLink))}`

/** Returns the key steps for a link, and keeps their notes in this tab. */
export function moveSpeakerNotesToTab(keySteps: readonly ScenarioKeyStep[]): ScenarioKeyStep[] {
  const inLink = withoutNotes(keySteps).map(withoutGuessedSubjects)
  const key = formatKey(inLink)
  const notes = keySteps.map((keyStep) => keyStep.notes)
  notesByKey.set(key, notes)
  try {
    // An iframe shares the storage with its parent page.
    if (isEmbedded || isAppCopyIframe) return inLink
    if (notes.some(Boolean) && !isStorageShared)
      writeToStorage(() => sessionStorage, key, JSON.stringify(notes), 'alreadyShown')
    else sessionStorage.removeItem(key)
  } catch {
    // Without the storage, the notes last until a reload. The scenario's file still has them.
  }
  return inLink
}

/** Adds the notes that this tab has kept to the unvalidated scenario of a link. */
export function withSpeakerNotesOfTab(document: unknown): unknown {
  if (!isObject(document) || !Array.isArray(document.beats)) return document
  const key = formatKey(document.beats)
  try {
    const notes: readonly unknown[] = notesByKey.get(key) ?? JSON.parse(sessionStorage.getItem(key) ?? '[]')
    const beats = document.beats.map((keyStep, i) => (notes[i] ? { ...keyStep, notes: notes[i] } : keyStep))
    return { ...document, beats }
  } catch {
    return document
  }
}
