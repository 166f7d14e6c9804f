import { type ChangeEvent, type FormEvent, use, useState } from 'react'
import { decodeUtf8, encodeUtf8 } from '../../../engine/input/utf8.ts'
import { thrownErrorMessage } from '../../../engine/text/errorMessage.ts'
import type { MapReduceScenario } from '../../../protocols/mapreduce/config.ts'
import { MAPREDUCE_LIMITS } from '../../../protocols/mapreduce/config.ts'
import { inputModeOfMapFunction } from '../../../protocols/mapreduce/settings.ts'
import { readTextFile } from '../../../store/loading/readTextFile.ts'
import { fetchTextFile } from '../../../store/loading/scenarioFiles.ts'
import { NOTICE_UNTIL_PAGE_CHANGES, showErrorNotice } from '../../../store/notices.ts'
import { Button } from '../../../ui/controls/Button.tsx'
import { CloseMoreActionsMenuContext, useActionFormOpenState } from '../../../ui/controls/openActionForm.ts'
import { Popup } from '../../../ui/menus/Popup.tsx'
import { contentsOfJobInputFiles, totalBytesOfFiles } from '../jobSizes.ts'
import { isWordCountJob, urlSegmentForFile } from '../pages/word-counts/inputUrl.ts'
import { createScenarioFromText } from '../textScenario.ts'
import { editMapReduceConfig, editMapReduceScenario, useMapReduceScenario } from '../typedRun.ts'
import styles from './Menus.module.css'
import { BuiltInTextPicker, SelectWithHint } from './menuFields.tsx'

const WORD_MODES = {
  asTheyStand: { label: 'Keep', hint: '“It”, “it” and “it,” count as three different words.' },
  plain: { label: 'Ignore', hint: '“It”, “it” and “it,” count as the same word. “e-mail” counts as two words.' },
}

export const EDIT_TEXT_LABEL = 'Edit the text'

/** A popup that runs the job on another text. The user can type it, open a file, or pick a built-in text. */
export function InputTextMenu() {
  const { open, onOpenChange: setOpen } = useActionFormOpenState(EDIT_TEXT_LABEL)
  const scenario = useMapReduceScenario()
  const config = scenario?.config
  const hasOwnFunctions = config !== undefined && config.job !== 'wordcount'
  // The text that the user has typed. It is stored here, outside the popup, so that closing the popup does not discard
  // it.
  const [edited, setEdited] = useState<string>()
  const typed = edited ?? (open && scenario ? editableText(scenario) : '')
  const openLargeFile = hasOwnFunctions ? refuseLargeFile : openWordCountPage
  const closeMenu = use(CloseMoreActionsMenuContext)
  const run = (title: string, text: string) => {
    setOpen(false)
    closeMenu?.()
    if (encodeUtf8(text).length > MAPREDUCE_LIMITS.bytes) return openLargeFile(new File([text], title))
    // Restart at step 0, because the steps for the new text are unrelated to the steps of the previous run.
    editMapReduceScenario('text', (old) => createScenarioFromText(title, text, old), 0)
  }
  const runWhenLoaded = (title: string, loading: Promise<string>) =>
    void loading.then(
      (text) => run(title, text),
      (error: unknown) =>
        showErrorNotice(`Cannot count the words in ${title}`, [thrownErrorMessage(error)], NOTICE_UNTIL_PAGE_CHANGES),
    )
  const paste = (event: FormEvent<HTMLFormElement>) => {
    event.preventDefault()
    run('Your text', typed)
  }
  const openFile = (event: ChangeEvent<HTMLInputElement>) => {
    const file = event.target.files?.[0]
    event.target.value = ''
    if (file === undefined) return
    if (file.size > MAPREDUCE_LIMITS.bytes) {
      setOpen(false)
      return openLargeFile(file)
    }
    runWhenLoaded(file.name, readTextFile(file, MAPREDUCE_LIMITS.bytes))
  }
  return (
    <Popup trigger={<Button>{EDIT_TEXT_LABEL}</Button>} open={open} onOpenChange={setOpen} aria-label="Input text">
      <form className={`${styles.form} ${styles.text}`} onSubmit={paste}>
        <label>
          <span>{hasOwnFunctions ? 'Input text for your functions' : 'Text to count'}</span>
          <textarea
            name="text"
            rows={6}
            required
            placeholder="a rose is a rose"
            value={typed}
            onChange={({ target }) => setEdited(target.value)}
          />
        </label>
        {hasOwnFunctions && inputModeOfMapFunction(config) === 'pairs' && (
          <p className={styles.hint}>
            If you enter text, your map function receives (file, line) instead of (key, value).
          </p>
        )}
        {config && isWordCountJob(config) && (
          <SelectWithHint
            label="Case and punctuation"
            options={WORD_MODES}
            value={config.words ?? 'asTheyStand'}
            onChange={(words) => editMapReduceConfig('words', { words })}
          />
        )}
        <Button type="submit" weight="solid">
          Run on this text
        </Button>
        <label>
          <span>Or open a text file</span>
          <input type="file" accept=".txt,text/plain" onChange={openFile} />
        </label>
        <BuiltInTextPicker onChoose={({ title, path }) => runWhenLoaded(title, fetchTextFile(path))} />
      </form>
    </Popup>
  )
}

/** The input is put into the text field for editing only up to this size. A longer text would make the field slow. */
const MAX_EDITABLE_BYTES = 20_000

/** Returns the job's input as one text, or an empty string if the input is large or a list of pairs. */
function editableText(scenario: MapReduceScenario): string {
  const files = inputModeOfMapFunction(scenario.config) === 'pairs' ? [] : contentsOfJobInputFiles(scenario)
  if (totalBytesOfFiles(files) > MAX_EDITABLE_BYTES) return ''
  return files.map((data) => decodeUtf8(data).trimEnd()).join('\n')
}

/**
 * Navigates to the page that counts the words of a file without simulating a job. Used for files that are too large to
 * simulate.
 */
function openWordCountPage(file: File): void {
  location.hash = `/mapreduce/result/${urlSegmentForFile(file)}`
}

/**
 * Shows an error for a file that is too large to simulate. The file cannot go to the word counts page instead, because
 * that page would ignore the user's map and reduce functions.
 */
function refuseLargeFile({ name }: File): void {
  const advice = `In the browser, your functions can process up to ${MAPREDUCE_LIMITS.bytes / 1e6} MB. For a larger text, choose “Edit the job”, then “Download for Hadoop”.`
  showErrorNotice(`${name} is too large for your functions`, [advice], NOTICE_UNTIL_PAGE_CHANGES)
}
