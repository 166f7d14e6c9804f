import { thrownErrorMessage } from '../../engine/text/errorMessage.ts'
import { setPredictMode } from '../../features/predict/quizControls.ts'
import { COURSE_TOPICS } from '../../labs/catalog.ts'
import { CORE_TOPICS, formatTopicPath, listOwnValuesPagesOfTopic } from '../../labs/topics.ts'
import { readTextFile } from '../../store/loading/readTextFile.ts'
import { NOTICE_UNTIL_PAGE_CHANGES, showErrorNotice, useNotices } from '../../store/notices.ts'
import { exportProgress, importProgress, MAX_PROGRESS_FILE_SIZE, resetAllProgress } from '../progress/progressFile.ts'
import { openBuiltInScenario } from '../routing/links.ts'
import { openFilePicker } from '../routing/scenarioFiles.ts'
import { OWN_CODE_TOOLS } from '../topic/ownCodeTools.ts'
import styles from './HomePage.module.css'

interface EntryProps {
  readonly title: string
  readonly note: string | undefined
  readonly href?: string
  readonly onClick?: () => void
}

/** A link, or a button if it has no `href`. */
function Entry({ title, note, ...attributes }: EntryProps) {
  const Element = attributes.href === undefined ? 'button' : 'a'
  return (
    <li>
      <Element {...attributes}>
        <b>{title}</b>
        {note}
      </Element>
    </li>
  )
}

/** The topic "Write a protocol" is listed with the tools. */
const TOOL_TOPIC_ID = 'custom'

const listTopicEntries = (areTools: boolean) =>
  COURSE_TOPICS.filter(({ id, chapter }) => !chapter && (id === TOOL_TOPIC_ID) === areTools).map(
    ({ id, title, description }) => (
      <Entry key={id} title={title} note={description} href={`#${formatTopicPath({ id })}`} data-topic={id} />
    ),
  )

export function MoreTopicLinks() {
  return <ul className={styles.links}>{listTopicEntries(false)}</ul>
}

function startPredicting(): void {
  setPredictMode(true)
  openBuiltInScenario('chord', 'chord-lookup-37')
}

export function ToolLinks() {
  return (
    <ul className={styles.links}>
      <li className={styles.exercises}>
        <b>Solve a problem with your own values</b>
        Get a worked solution for your numbers
        <p>
          {CORE_TOPICS.flatMap(listOwnValuesPagesOfTopic).map(({ subject, lab, id }) => (
            <a key={subject} href={`#/${lab}/${id}`} data-exercise={`${lab}/${id}`}>
              {subject}
            </a>
          ))}
        </p>
      </li>
      <Entry
        title="Solve a challenge"
        note="Cause a stale read yourself"
        href="#/quorum/quorum-challenge-stale"
        data-activity="challenge"
      />
      <Entry title="Predict" note="Guess the next step of a run" onClick={startPredicting} data-activity="predict" />
      <Entry
        title="Build your own ring"
        note="Add nodes and drag a key"
        href="#/chord/chord-build"
        data-activity="build"
      />
      {Object.entries(OWN_CODE_TOOLS).map(([id, { title, note, open }]) => (
        <Entry
          key={id}
          title={title}
          note={note}
          onClick={open}
          data-activity={id === 'spark' ? 'pyspark' : 'python'}
        />
      ))}
      {listTopicEntries(true)}
      <Entry title="Open a file" note="Run a scenario or count words" onClick={openFilePicker} data-activity="open" />
    </ul>
  )
}

/** Has its own file input, because "Open a file" would open a wrong file as a scenario instead of refusing it. */
function chooseProgressFile(): void {
  const input = Object.assign(document.createElement('input'), { type: 'file', accept: '.json', hidden: true })
  // Safari sends no events to an input that is not in the document.
  document.body.append(input)
  input.oncancel = () => input.remove()
  input.onchange = async () => {
    input.remove()
    const file = input.files?.[0]
    if (file === undefined) return
    useNotices.getState().clearPageNotices()
    const errors = await readTextFile(file, MAX_PROGRESS_FILE_SIZE).then(importProgress, (error) => [
      thrownErrorMessage(error),
    ])
    if (errors.length > 0) showErrorNotice(`Could not import ${file.name}`, errors, NOTICE_UNTIL_PAGE_CHANGES)
  }
  input.click()
}

export function ProgressCommands({ hasProgress }: { hasProgress: boolean }) {
  return (
    <ul className={styles.links}>
      <Entry title="Export progress" note="Save a file to use in another browser" onClick={exportProgress} />
      <Entry title="Import progress" note="Add the progress from an exported file" onClick={chooseProgressFile} />
      <Entry
        title="Reset progress"
        note={hasProgress ? 'Delete all ticks and practice scores' : 'You have no progress to delete'}
        onClick={hasProgress ? resetAllProgress : undefined}
        aria-disabled={!hasProgress}
      />
    </ul>
  )
}
