import { useEffect, useState } from 'react'
import { findLockOfValue } from '../../../store/drafts/EncryptedStorage.ts'
import { Button } from '../../../ui/controls/Button.tsx'
import { useLectureDraftsRevision } from '../../lecture/editor/draftList.ts'
import styles from '../../standalone/SingleFileBars.module.css'
import { listStoredResults } from '../results/StoredValue.ts'
import { listUnprotectedKeys } from './convertPrivateWork.ts'
import { protectCodeDrafts } from './protectCodeDrafts.ts'
import { protectPrivateWork } from './unlockAssignments.tsx'

/** The bar is mounted again after each presentation, and must not repeat its question. */
let isDeclined = false

const hasPlainResults = async (): Promise<boolean> =>
  (await listStoredResults()).some(([, text]) => findLockOfValue(text) === undefined)

/** Asks for a password at once if a shared storage holds private work as plain text. The bar stays if the teacher cancels. */
export function UnprotectedWorkBar() {
  useLectureDraftsRevision()
  const [areResultsPlain, setAreResultsPlain] = useState<boolean>()
  const isUnprotected = areResultsPlain === true || listUnprotectedKeys().length > 0
  useEffect(protectCodeDrafts, [])
  useEffect(() => {
    if (areResultsPlain === false) return
    const check = () => void hasPlainResults().then(setAreResultsPlain)
    check()
    // A conversion announces itself as a change of the drafts.
    return useLectureDraftsRevision.subscribe(check)
  }, [areResultsPlain])
  useEffect(() => {
    if (isUnprotected && !isDeclined)
      void protectPrivateWork().then((isProtected) => {
        isDeclined = !isProtected
      })
  }, [isUnprotected])
  if (!isUnprotected) return null
  return (
    <section className={styles.bar} aria-label="Unprotected work">
      <p>Other pages can read the notes, answers or results that you have stored in this browser.</p>
      <Button onClick={() => void protectPrivateWork()}>Protect them…</Button>
    </section>
  )
}
