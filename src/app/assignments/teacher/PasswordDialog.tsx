import { type FormEvent, useState } from 'react'
import type { EncryptedStorage, Lock } from '../../../store/drafts/EncryptedStorage.ts'
import { Button } from '../../../ui/controls/Button.tsx'
import { ModalDialog } from '../../../ui/dialog/ModalDialog.tsx'
import styles from './TeacherDialogs.module.css'

/** A file that copies the storage can try passwords at its leisure. */
const MIN_PASSWORD_LENGTH = 8

interface Props {
  readonly storage: EncryptedStorage
  /** Undefined if the teacher has no password yet. */
  readonly lock: Lock | undefined
  /** False if the teacher wants a draft that only its own password opens. */
  readonly allowsNewPassword: boolean
  readonly isForOlderDrafts: boolean
  onClose(isUnlocked: boolean): void
}

export function PasswordDialog({ storage, lock: storedLock, allowsNewPassword, isForOlderDrafts, onClose }: Props) {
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
    if (await storage.unlock(password, lock)) return onClose(true)
    setIsChecking(false)
    setError('This password is wrong.')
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
    <ModalDialog title={isNew ? 'Protect your assignments' : 'Unlock your assignments'} onClose={() => onClose(false)}>
      <form key={lock} className={styles.body} onSubmit={(event) => void submit(event)}>
        {isNew ? (
          <>
            <p>
              Other HTML files on this computer, such as a file from a student, can read this page’s storage.{' '}
              {isForOlderDrafts && 'It holds answers that are not encrypted yet. '}
              Choose a password that encrypts your assignments.
            </p>
            {field('New password', true)}
            {field('Repeat the password', false)}
            <small>
              Nobody can recover the password, so also keep the teacher’s file of each assignment.
              {storedLock !== undefined && ' Your existing assignments keep their old password.'}
            </small>
          </>
        ) : (
          <>
            <p>
              Your assignments are encrypted, because other HTML files on this computer can read this page’s storage.
            </p>
            {field('Password', true)}
            {!allowsNewPassword && (
              <small>
                If you have forgotten it, you need the teacher’s file of this assignment. If you have that file, delete
                the assignment under “All drafts…” on the Teach page, and open the file.
              </small>
            )}
          </>
        )}
        {error && <p role="alert">{error}</p>}
        <div className={styles.actions}>
          <Button type="submit" weight="solid" aria-disabled={isChecking}>
            {isChecking ? 'Please wait…' : isNew ? 'Set the password' : 'Unlock'}
          </Button>
          {!isNew && allowsNewPassword && <Button onClick={startOver}>Use a new password</Button>}
        </div>
      </form>
    </ModalDialog>
  )
}

/** The dialog opens after its fields are mounted, and would then focus its Close button. */
const focusWhenShown = (input: HTMLInputElement | null): void => queueMicrotask(() => input?.focus())
