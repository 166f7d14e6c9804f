import pictures from 'virtual:home-pictures'
import outlines from 'virtual:lecture-outlines'
import { BookOpen, ClipboardList, Download, Play, Printer } from 'lucide-react'
import { useState } from 'react'
import { findById } from '../../engine/text/collections.ts'
import { formatCount } from '../../engine/text/plural.ts'
import { APP_VERSION } from '../../engine/version.ts'
import { CORE_TOPICS } from '../../labs/topics.ts'
import { showLoadErrorNotice } from '../../store/notices.ts'
import { Button } from '../../ui/controls/Button.tsx'
import { openUserManual, userManualUrl } from '../../ui/manualUrl.ts'
import { CreateAndGradeRows, PreparedAssignments } from '../assignments/teacher/TeachPageAssignments.tsx'
import { createDialogOpener } from '../dialogs/dialogStore.ts'
import { PrerenderedSvg } from '../home/PrerenderedSvg.tsx'
import { type LectureOutline, TOPIC_THUMBNAIL_SIZE } from '../home/thumbnailData.ts'
import { editBuiltInLecture } from '../lecture/editor/openDraft.ts'
import { formatCoreId, PREPARED_LECTURES } from '../lecture/lectureTitles.ts'
import { loadBuiltInLecture } from '../lecture/loadLecture.ts'
import { presentLecture } from '../lecture/presentLecture.ts'
import { MINUTES_PER_LECTURE_SCREEN } from '../lecture/speaker/schedule.ts'
import { OfflineStatus } from '../offline/OfflineStatus.tsx'
import guide from '../topic/GuidePage.module.css'
import { GuidePage } from '../topic/GuidePage.tsx'
import { LinkRow } from '../topic/LinkRow.tsx'
import { DownloadAppDialog } from './download/DownloadAppDialog.tsx'
import { OwnLectures } from './OwnLectures.tsx'
import styles from './TeachPage.module.css'

const formatStopCount = ({ sections }: LectureOutline) =>
  formatCount(sections.flatMap(({ stops }) => stops).filter(({ optional }) => !optional).length, 'stop')

const presentBuiltInLecture = (id: string) =>
  void loadBuiltInLecture(id).then(presentLecture, () => showLoadErrorNotice('the lecture'))

/** Everything for instructors: their own lectures, the prepared lectures, the chapters, assignments and exports. */
export function TeachPage() {
  return (
    <GuidePage id="teach" title="Teach" description="Present in class, build your own lecture and create assignments.">
      <div className={styles.columns}>
        <div className={styles.lectures}>
          <OwnLectures />
          <PreparedLectures />
          <ChaptersToPresent />
          <PreparedAssignments />
        </div>
        <aside className={`${guide.panel} ${styles.aside}`}>
          <h2>Assignments</h2>
          <p>Students open a link or a file, and hand in their answers.</p>
          <CreateAndGradeRows />
          <LinkRow
            Icon={Printer}
            label="Export problems"
            hint="Worksheet, Moodle XML or QTI"
            onClick={createDialogOpener('export-problems')}
          />
          <h2>For your course</h2>
          <p>Students need no account, and no data leaves their browser.</p>
          <DownloadAppRow />
          <LinkRow Icon={ClipboardList} label="Mock exam" hint="Share or export a whole exam" path="/practice/exam" />
          <LinkRow
            Icon={BookOpen}
            label="Guide for instructors"
            hint="Presenting, class votes and hosting"
            onClick={() => openUserManual(userManualUrl('teaching'))}
          />
          <OfflineStatus />
        </aside>
      </div>
    </GuidePage>
  )
}

function DownloadAppRow() {
  const [isOpen, setIsOpen] = useState(false)
  return (
    <>
      <LinkRow
        Icon={Download}
        label="Download Clusterscope"
        hint={`Version ${APP_VERSION}, to hand out or to host`}
        onClick={() => setIsOpen(true)}
      />
      {isOpen && <DownloadAppDialog onClose={() => setIsOpen(false)} />}
    </>
  )
}

function PreparedLectures() {
  return (
    <section>
      <h2>Prepared lectures</h2>
      <div className={styles.cards}>
        {PREPARED_LECTURES.flatMap(({ id }) => findById(outlines, id) ?? []).map((lecture) => (
          <article key={lecture.id} aria-label={lecture.title} data-lecture-card={lecture.id}>
            <small>
              {lecture.title} · {formatStopCount(lecture)}
            </small>
            <h3>{lecture.summary}</h3>
            <div className={styles.actions}>
              <button type="button" className={guide.primary} onClick={() => presentBuiltInLecture(lecture.id)}>
                <Play size={13} fill="currentColor" />
                Present
              </button>
              <Button onClick={() => presentBuiltInLecture(formatCoreId(lecture.id))}>
                Present the core, {lecture.coreScreenCount * MINUTES_PER_LECTURE_SCREEN} min
              </Button>
              <a href={`#/${lecture.id}`}>Overview and slides</a>
              <Button weight="quiet" onClick={() => editBuiltInLecture(lecture.id)}>
                Edit a copy
              </Button>
            </div>
          </article>
        ))}
      </div>
    </section>
  )
}

function ChaptersToPresent() {
  return (
    <section>
      <h2>Chapters to present</h2>
      <ul className={styles.chapters}>
        {CORE_TOPICS.map(({ id, title, chapter }) => {
          const outline = findById(outlines, chapter?.id)
          return (
            outline && (
              <li key={id}>
                <a className={guide.tile} href={`#/${outline.id}`}>
                  <PrerenderedSvg size={TOPIC_THUMBNAIL_SIZE} markup={pictures.covers[id] ?? ''} />
                  <b>{title}</b> <small>{formatStopCount(outline)}</small>
                </a>
              </li>
            )
          )
        })}
      </ul>
    </section>
  )
}
