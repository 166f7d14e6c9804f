import type { HandInFile, RejectedFile } from '../../../assignments/grades.ts'
import { findSubmitter } from '../../../assignments/submitter.ts'
import { formatCountWithSeparators } from '../../../engine/text/plural.ts'
import { decodeText } from '../../../loading/decodeText.ts'
import { type Decisions, readDecisions } from '../../../loading/readDecisions.ts'
import { readRoster } from '../../../loading/readRoster.ts'
import { NOTICE_UNTIL_PAGE_CHANGES, showErrorNotice } from '../../../store/notices.ts'
import { Button } from '../../../ui/controls/Button.tsx'
import { askInDialog } from '../../../ui/dialog/askInDialog.tsx'
import { ModalDialog } from '../../../ui/dialog/ModalDialog.tsx'
import { recordDecisionsFile } from './decisionsFile.ts'
import { countDecisions, countReplacedDecisions, mergeDecisions } from './editDecisions.ts'
import styles from './GradingPage.module.css'
import { changeClassWork, changeDecisions, selectAssignment, useGrading } from './gradingStore.ts'

const TABLE_FILE_NAME = /\.(?:csv|tsv|xlsx?|ods)$/i
const DECISIONS_SCHEMA_FIELD = /"schema"\s*:\s*"clusterscope-decisions\//
const SCHEMA_SEARCH_bytes = 1000

const holdsDecisions = ({ content }: HandInFile): boolean =>
  DECISIONS_SCHEMA_FIELD.test(decodeText(content.slice(0, SCHEMA_SEARCH_bytes), { isPrefix: true }) ?? '')

/** Whether a file is a class list or holds decisions. A file that a platform names after a student is neither. */
export const isTeacherFile = (file: HandInFile | RejectedFile, isAlone: boolean): file is HandInFile =>
  'content' in file &&
  (isAlone || !findSubmitter(file.name)) &&
  (TABLE_FILE_NAME.test(file.name) || holdsDecisions(file))

const refuse = ({ name }: HandInFile, reason: string): void =>
  void showErrorNotice(`Could not use ${name}`, [reason], NOTICE_UNTIL_PAGE_CHANGES)

export async function addTeacherFile(file: HandInFile): Promise<void> {
  if (holdsDecisions(file)) return addDecisions(file)
  const roster = readRoster(file.content)
  if (!roster.ok) return refuse(file, roster.error)
  const { classList, files } = useGrading.getState()
  const replaced = files.length > 0 && classList?.file !== file.name ? classList?.file : undefined
  if (replaced === undefined || (await confirmClassList(file.name, replaced)))
    changeClassWork('classList', () => ({ file: file.name, roster: roster.value }))
}

/** A class list does not name its assignment, and the page may still show last week's results. */
function confirmClassList(fileName: string, replaced: string): Promise<boolean> {
  return askInDialog<boolean>((answer) => (
    <ModalDialog title="Replace the class list?" className={styles.dialog} onClose={() => answer(false)}>
      <div className={styles.itemDetails}>
        <p>
          The hand-ins on this page already have the class list <bdi>{replaced}</bdi>. If <bdi>{fileName}</bdi> belongs
          to another assignment, add the hand-ins of that assignment first.
        </p>
        <div className={styles.toolbar}>
          <Button onClick={() => answer(false)}>Cancel</Button>
          <Button weight="solid" onClick={() => answer(true)}>
            Replace the class list
          </Button>
        </div>
      </div>
    </ModalDialog>
  ))
}

async function addDecisions(file: HandInFile): Promise<void> {
  const { assignmentId, files } = useGrading.getState()
  const read = readDecisions(file.content, files.length > 0 ? assignmentId : undefined)
  if (!read.ok) return refuse(file, read.error)
  if (read.value.assignment !== assignmentId) await selectAssignment(read.value.assignment)
  if (!(await confirmDecisions(file.name, read.value))) return
  changeDecisions((own) => mergeDecisions(own, read.value))
  recordDecisionsFile(read.value)
}

/** The teacher always confirms, because a student could hand in a file of decisions. */
function confirmDecisions(fileName: string, added: Decisions): Promise<boolean> {
  const own = useGrading.getState().decisions
  const replacedCount = own ? countReplacedDecisions(own, added) : 0
  return askInDialog<boolean>((answer) => (
    <ModalDialog title="Apply these decisions?" className={styles.dialog} onClose={() => answer(false)}>
      <div className={styles.itemDetails}>
        <p>
          <bdi>{fileName}</bdi> holds {formatCountWithSeparators(countDecisions(added), 'decision')}. Apply the file
          only if it comes from you or from another teacher.
        </p>
        {replacedCount > 0 && (
          <p>The file replaces {formatCountWithSeparators(replacedCount, 'decision')} that you made in this browser.</p>
        )}
        <div className={styles.toolbar}>
          <Button onClick={() => answer(false)}>Cancel</Button>
          <Button weight="solid" onClick={() => answer(true)}>
            Apply the decisions
          </Button>
        </div>
      </div>
    </ModalDialog>
  ))
}
