import { type FormEvent, useState } from 'react'
import { thrownErrorMessage } from '../../../engine/text/errorMessage.ts'
import type { EncryptedStorage } from '../../../store/drafts/EncryptedStorage.ts'
import type { Lock } from '../../../store/drafts/passwordLock.ts'
import { Button } from '../../../ui/controls/Button.tsx'
import { ModalDialog } from '../../../ui/dialog/ModalDialog.tsx'
import styles from './TeacherDialogs.module.css'

/** A page that copies the storage can try passwords at its leisure. */
const MIN_PASSWORD_LENGTH = 8

const OTHER_PAGES =
  location.protocol === 'file:' ? 'other HTML files on this computer' : `other pages on ${location.hostname}`

/** Any password can `store` new work, but only its own password can `open` or `present` a draft. */
export type PasswordPurpose = 'store' | 'open' | 'present'

interface Props {
  readonly storage: EncryptedStorage
  /** Undefined if the teacher has no password yet. */
  readonly lock: Lock | undefined
  readonly purpose: PasswordPurpose
  readonly hasUnprotectedWork: boolean
  onClose(isUnlocked: boolean): void
}

export function PasswordDialog({ storage, lock: storedLock, purpose, hasUnprotectedWork, onClose }: Props) {
  const [lock, setLock] = useState(storedLock)
  const [error, setError] = useState('')
  const [isChecking, setIsChecking] = useState(false)
  const isNew = lock === undefined
  const submit = async (event: FormEvent<HTMLFormElement>) => {
    event.preventDefault()
    if (isChecking) return
    const [password = '', repeated] = new FormData(event.currentTarget).getAll('password') as string[]
    if (isNew && password.length < MIN_PASSWORD_LENGTH)
      return setError(`Use at least ${MIN_PASSWORD_LENGTH} characters.`)
    if (isNew && password !== repeated) return setError('The two passwords differ.')
    setError('')
    setIsChecking(true)
    try {
      if (await storage.unlock(password, lock)) return onClose(true)
      setError('This password is wrong.')
    } catch (thrown) {
      setError(`Could not check the password. ${thrownErrorMessage(thrown)}`)
    }
    setIsChecking(false)
  }
  const startOver = () => {
    setLock(undefined)
    setError('')
  }
  const field = (label: string, isFirst: boolean) => (
    <label>
      <b>{label}</b>
      <input
        ref={isFirst ? focusWhenShown : undefined}
        type="password"
        name="password"
        autoComplete={isNew ? 'new-password' : 'current-password'}
      />
    </label>
  )
  return (
    <ModalDialog
      title={isNew ? 'Protect your private work' : 'Unlock your private work'}
      onClose={() => onClose(false)}
    >
      <form key={lock} className={styles.body} onSubmit={(event) => void submit(event)}>
        {isNew ? (
          <>
            <p>
              Choose a password that encrypts your speaker notes, unticked stops, hidden text in slides, answer keys and
              grading results. Without it, {OTHER_PAGES} could read them in this browser’s storage.
              {hasUnprotectedWork && ' Some of your work there is not encrypted yet.'}
            </p>
            {field('New password', true)}
            {field('Repeat the password', false)}
            <small>
              Nobody can recover the password. So also keep the file of each lecture and assignment, and after grading,
              download the decisions file.
              {storedLock !== undefined && ' Your existing drafts and results keep their old password.'}
            </small>
          </>
        ) : (
          <>
            <p>Your private work is encrypted, because {OTHER_PAGES} can read this browser’s storage.</p>
            {field('Password', true)}
            {purpose === 'open' && (
              <small>
                If you have forgotten it, you need your own file of this lecture or assignment. If you have that file,
                delete the draft under “All drafts…” on the Teach page, and open the file. Without either, the Teach
                page can still present what students get of a lecture.
              </small>
            )}
            {purpose === 'present' && (
              <small>Without the password, you can present what students get: no notes and no unticked stops.</small>
            )}
          </>
        )}
        {error && <p role="alert">{error}</p>}
        <div className={styles.actions}>
          <Button type="submit" weight="solid" aria-disabled={isChecking}>
            {isChecking ? 'Please wait…' : isNew ? 'Set the password' : 'Unlock'}
          </Button>
          {!isNew && purpose === 'store' && <Button onClick={startOver}>Use a new password</Button>}
          {purpose === 'present' && <Button onClick={() => onClose(false)}>Continue without the password</Button>}
        </div>
      </form>
    </ModalDialog>
  )
}

/** The dialog opens after its fields are mounted, and would then focus its Close button. */
const focusWhenShown = (input: HTMLInputElement | null): void => queueMicrotask(() => input?.focus())
