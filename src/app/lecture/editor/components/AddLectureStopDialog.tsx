import { type FormEvent, useEffect, useRef, useState } from 'react'
import { thrownErrorMessage } from '../../../../engine/text/errorMessage.ts'
import { Dialog } from '../../../dialogs/Dialog.tsx'
import { type AddableLectureStop, listAddableLectureStops } from '../builtInStops.ts'
import { addStopAfterSelection } from '../editorActions.ts'
import { useEditorTerms } from '../editorStore.ts'
import styles from './EditorDialogs.module.css'

/** Lets the user search for a built-in scenario or page, and adds it after the selected stop. */
export function AddLectureStopDialog({ initialQuery, onClose }: { initialQuery: string; onClose(): void }) {
  const { aStop } = useEditorTerms()
  const [choices, setChoices] = useState<readonly AddableLectureStop[]>()
  const [query, setQuery] = useState(initialQuery)
  const [status, setStatus] = useState<string>()
  const search = useRef<HTMLInputElement>(null)
  const isAdding = useRef(false)
  useEffect(() => {
    search.current?.focus()
    listAddableLectureStops().then(setChoices, () => setStatus('Could not load the list. Check your connection.'))
  }, [])
  const words = query.toLowerCase().split(/\s+/)
  const matches = choices?.filter(({ searchText }) => words.every((word) => searchText.includes(word)))

  async function add(choice: AddableLectureStop) {
    if (isAdding.current) return
    isAdding.current = true
    setStatus(`Adding “${choice.title}”…`)
    try {
      addStopAfterSelection(await choice.load())
      onClose()
    } catch (error) {
      setStatus(thrownErrorMessage(error))
      isAdding.current = false
    }
  }
  const addFirstMatch = (event: FormEvent) => {
    event.preventDefault()
    if (matches?.[0] !== undefined) void add(matches[0])
  }
  return (
    <Dialog title={`Add ${aStop}`} className={styles.dialog} onClose={onClose}>
      <form className={styles.body} onSubmit={addFirstMatch}>
        <input
          ref={search}
          type="search"
          className={styles.search}
          aria-label="Search scenarios and pages"
          placeholder="Search scenarios and pages"
          value={query}
          onChange={({ target }) => setQuery(target.value)}
        />
        <small role="status">{status ?? (matches && `${matches.length} found. Enter adds the first result.`)}</small>
        <ul className={styles.choices}>
          {matches?.map((choice) => (
            <li key={choice.id}>
              <button type="button" onClick={() => void add(choice)}>
                {choice.title} <small>{choice.topic}</small>
              </button>
            </li>
          ))}
        </ul>
      </form>
    </Dialog>
  )
}
