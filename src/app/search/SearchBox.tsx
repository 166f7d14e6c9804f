import { Search } from 'lucide-react'
import { createDialogOpener } from '../dialogs/dialogStore.ts'
import styles from './SearchControls.module.css'

export const SEARCH_PROMPT = 'Search, or ask a question'

/** Looks like a text field in the header, and opens the search. A narrow header shows only its icon. */
export function SearchBox() {
  return (
    <button
      type="button"
      className={styles.box}
      aria-label={SEARCH_PROMPT}
      title="Search (/)"
      onClick={createDialogOpener('palette')}
    >
      <Search size={16} />
      <span>{SEARCH_PROMPT}</span>
    </button>
  )
}
