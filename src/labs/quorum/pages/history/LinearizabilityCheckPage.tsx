import { type FormEvent, useMemo } from 'react'
import { HISTORY_LIMITS } from '../../../../engine/linearizability/readHistory.ts'
import { thrownErrorMessage } from '../../../../engine/text/errorMessage.ts'
import { readTextFile } from '../../../../store/loading/readTextFile.ts'
import { showErrorNotice } from '../../../../store/notices.ts'
import { Button } from '../../../../ui/controls/Button.tsx'
import { LabPageFrame } from '../../../../ui/page/LabPageFrame.tsx'
import type { LabPageProps } from '../../../lab.ts'
import styles from './LinearizabilityCheckPage.module.css'
import { UserHistoryVerdictPanel } from './UserHistoryVerdictPanel.tsx'
import { decodeHistoryUrlState, encodeHistoryUrlState, type UserSuppliedOperationHistory } from './userHistoryUrl.ts'

const EXAMPLE = `{"client": "a", "do": "put", "value": 1, "call": 1, "return": 6}
{"client": "b", "do": "get", "value": 1, "call": 2, "return": 3}
{"client": "c", "do": "get", "value": null, "call": 4, "return": 5}
`

const JEPSEN_EXAMPLE = `{:process 0, :type :invoke, :f :write, :value 1}
{:process 1, :type :invoke, :f :read, :value nil}
{:process 1, :type :ok, :f :read, :value 1}
{:process 2, :type :invoke, :f :read, :value nil}
{:process 2, :type :ok, :f :read, :value nil}
{:process 0, :type :ok, :f :write, :value 1}
`

/** The example in the empty text field. It is split into short lines, so that it fits on a phone. */
const PLACEHOLDER = `{
  "client": "a", "do": "put",
  "value": 1, "call": 1, "return": 2
}`

/** The text that was typed but not yet checked. It is restored when the user returns to the page. */
let draft = ''

/** A page that checks a user's history for linearizability, draws it, and marks the operations of any violation. */
export function LinearizabilityCheckPage({ lab, urlState }: LabPageProps) {
  const found = useMemo(() => decodeHistoryUrlState(urlState), [urlState])
  const own = typeof found === 'object' ? found : undefined
  const show = (history: UserSuppliedOperationHistory) => {
    // Add an entry to the browser's history, so that the Back button returns to the previous input.
    location.hash = `/${lab}/history/${encodeHistoryUrlState(history)}`
  }
  return (
    <LabPageFrame
      title="Check your own history"
      narration={
        <p data-aside={own && ''}>
          {own
            ? 'A history is linearizable if each operation could have taken effect at one instant between its call and its return.'
            : 'Paste a history to check whether it is linearizable: could each operation have taken effect at one instant between its call and its return?'}
        </p>
      }
      settings={<HistoryForm key={urlState} own={own} onShow={show} />}
    >
      <div className={styles.result}>
        {typeof found === 'string' && (
          <section role="alert">
            <h2>Cannot load the history from this link</h2>
            <p>{found}</p>
          </section>
        )}
        {own && <UserHistoryVerdictPanel key={urlState} own={own} />}
      </div>
    </LabPageFrame>
  )
}

/** A history with more characters is not shown in the text field, because editing it would be slow. */
const MAX_EDITABLE_LENGTH = 100_000

function HistoryForm({
  own,
  onShow,
}: {
  own: UserSuppliedOperationHistory | undefined
  onShow: (history: UserSuppliedOperationHistory) => void
}) {
  const isEditable = own === undefined || own.text.length <= MAX_EDITABLE_LENGTH
  const handleSubmit = (event: FormEvent<HTMLFormElement>) => {
    event.preventDefault()
    const data = new FormData(event.currentTarget)
    const typed = data.get('text') as string
    const initial = (data.get('initial') as string).trim()
    draft = ''
    if (typed.trim() === '' && own !== undefined) onShow({ ...own, initial })
    else onShow({ name: own?.text === typed ? own.name : 'Pasted history', text: typed, initial })
  }
  const open = (file: File | undefined) => {
    if (file === undefined) return
    readTextFile(file, HISTORY_LIMITS.bytes).then(
      (text) => onShow({ name: file.name, text, initial: own?.initial ?? '' }),
      (error: unknown) => showErrorNotice(`Cannot open ${file.name}`, [thrownErrorMessage(error)]),
    )
  }
  return (
    <form className={styles.setup} onSubmit={handleSubmit} data-aside={own && ''}>
      <label>
        <span>Operations (put, get or compare-and-set), as JSON lines or in Jepsen format</span>
        <textarea
          name="text"
          rows={10}
          wrap="off"
          required={isEditable}
          spellCheck={false}
          defaultValue={isEditable ? (own?.text ?? draft) : ''}
          placeholder={isEditable ? PLACEHOLDER : `${own.name} is too long to edit here.`}
          onChange={(event) => {
            draft = event.target.value
          }}
        />
      </label>
      <label className={styles.initial}>
        <span>Initial value of each key</span>
        <input name="initial" defaultValue={own?.initial ?? ''} placeholder="NIL" />
      </label>
      <div className={styles.buttons}>
        <Button type="submit" weight="solid">
          Check
        </Button>
        <Button onClick={() => onShow({ name: 'JSON example', text: EXAMPLE, initial: '' })}>JSON example</Button>
        <Button onClick={() => onShow({ name: 'Jepsen example', text: JEPSEN_EXAMPLE, initial: '' })}>
          Jepsen example
        </Button>
      </div>
      <label>
        <span>Or choose a file, or drop one on the page</span>
        <input
          type="file"
          accept=".jsonl,.ndjson,.json,.edn,.txt,.log"
          onChange={(event) => {
            open(event.target.files?.[0])
            event.target.value = ''
          }}
        />
      </label>
    </form>
  )
}
