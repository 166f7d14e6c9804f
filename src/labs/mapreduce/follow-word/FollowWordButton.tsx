import type { ReactNode } from 'react'
import { useView } from '../../../store/view.ts'
import styles from './FollowWordButton.module.css'

/** An inline button that starts or stops following a word. */
export function FollowWordButton({ word, children }: { word: string; children: ReactNode }) {
  const isFollowed = useView((view) => view.followedWord === word)
  const follow = useView((view) => view.followWord)
  return (
    <button
      type="button"
      className={styles.word}
      aria-pressed={isFollowed}
      onClick={(event) => {
        event.stopPropagation()
        follow(isFollowed ? undefined : word)
      }}
    >
      {children}
    </button>
  )
}
