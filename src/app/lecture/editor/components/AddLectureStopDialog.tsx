import { type FormEvent, useEffect, useRef, useState } from 'react'
import { Dialog } from '../../../dialogs/Dialog.tsx'
import { type AddableLectureStop, listAddableLectureStops } from '../builtInStops.ts'
import { addStopAfterSelection } from '../editorActions.ts'
import { useEditorTerms } from '../editorStore.ts'
import styles from './EditorDialogs.module.css'
import { useStopAdder } from './useStopAdder.tsx'

/** Lets the user search for a built-in scenario or page, and adds it after the selected stop. */
export function AddLectureStopDialog({ initialQuery, onClose }: { initialQuery: string; onClose(): void }) {
  const { aStop } = useEditorTerms()
  const [choices, setChoices] = useState<readonly AddableLectureStop[]>()
  const [query, setQuery] = useState(initialQuery)
  const [loadError, setLoadError] = useState<string>()
  const search = useRef<HTMLInputElement>(null)
  const adder = useStopAdder((stop) => {
    addStopAfterSelection(stop)
    onClose()
  })
  useEffect(() => {
    search.current?.focus()
    listAddableLectureStops().then(setChoices, () => setLoadError('Could not load the list. Check your connection.'))
  }, [])
  const words = query.toLowerCase().split(/\s+/)
  const matches = (adder.isReady ? choices : undefined)?.filter(({ searchText }) =>
    words.every((word) => searchText.includes(word)),
  )
  const addFirstMatch = (event: FormEvent) => {
    event.preventDefault()
    if (matches?.[0] !== undefined) adder.add(matches[0])
  }
  return (
    <>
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
          {adder.renderSystemChoices(matches ?? [])}
          <small role="status">
            {loadError ?? adder.status ?? (matches && `${matches.length} found. Enter adds the first result.`)}
          </small>
          <ul className={styles.choices}>
            {matches?.map((choice) => (
              <li key={choice.id}>
                <button type="button" onClick={() => adder.add(choice)}>
                  {choice.title} <small>{adder.describe(choice)}</small>
                </button>
                {adder.renderOwnNumbersButton(choice)}
              </li>
            ))}
          </ul>
        </form>
      </Dialog>
      {adder.dialog}
    </>
  )
}
