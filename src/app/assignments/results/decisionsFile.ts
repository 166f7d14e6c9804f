import { useMemo, useSyncExternalStore } from 'react'
import { toCanonicalJson } from '../../../engine/text/canonical.ts'
import { fnv1aHash } from '../../../engine/text/fnv1aHash.ts'
import type { Decisions } from '../../../loading/readDecisions.ts'
import { writeToStorage } from '../../../store/drafts/browserStorage.ts'
import { listenToWindow } from '../../../ui/dom/listenToWindow.ts'
import { countDecisions, listDecisions } from './editDecisions.ts'

const getStorageKey = (assignmentId: string) => `clusterscope.grading.file/${assignmentId}`

/** The order does not count, because undoing and repeating a decision changes it. */
const hashDecisions = (decisions: Decisions): string =>
  String(
    fnv1aHash(
      listDecisions(decisions)
        .map((one) => toCanonicalJson(one))
        .sort()
        .join(),
    ),
  )

/** The hashes that the browser has refused to store. */
const unstoredHashes = new Map<string, string>()
const listeners = new Set<() => void>()

/** Records that the teacher has a file with exactly these decisions. */
export function recordDecisionsFile(decisions: Decisions): void {
  const [key, hash] = [getStorageKey(decisions.assignment), hashDecisions(decisions)]
  if (writeToStorage(() => localStorage, key, hash, 'alreadyShown')) unstoredHashes.delete(key)
  else unstoredHashes.set(key, hash)
  for (const listener of listeners) listener()
}

function readHashOfFile(assignmentId: string): string | null {
  const key = getStorageKey(assignmentId)
  try {
    return unstoredHashes.get(key) ?? localStorage.getItem(key)
  } catch {
    return null
  }
}

function subscribe(listener: () => void): () => void {
  listeners.add(listener)
  const stopListening = listenToWindow({ storage: listener })
  return () => {
    listeners.delete(listener)
    stopListening()
  }
}

/** Whether there are decisions, and they differ from the file that the teacher last downloaded or applied. */
export function useNeedsDecisionsFile(decisions: Decisions | undefined): boolean {
  const hashOfFile = useSyncExternalStore(subscribe, () => decisions && readHashOfFile(decisions.assignment))
  return useMemo(
    () => decisions !== undefined && countDecisions(decisions) > 0 && hashDecisions(decisions) !== hashOfFile,
    [decisions, hashOfFile],
  )
}
