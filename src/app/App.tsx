import { Suspense } from 'react'
import { findById } from '../engine/text/collections.ts'
import { COURSE_TOPICS } from '../labs/catalog.ts'
import { findLabById, LABS } from '../labs/registry.ts'
import { isAppCopyIframe, isEmbedded, isLecturePreviewIframe, speakerViewWindowId } from '../store/embedded.ts'
import { showLoadErrorNotice } from '../store/notices.ts'
import { useCurrentLectureStopStore } from '../store/presentedStop.ts'
import { useSession } from '../store/session/session.ts'
import { useIsPresenting, useView } from '../store/view.ts'
import { LoadingBoundary } from '../ui/LoadingBoundary.tsx'
import { lazyComponent } from '../ui/lazyComponent.ts'
import styles from './App.module.css'
import { hasTeacherWorkInSharedStorage } from './assignments/teacher/hasTeacherWork.ts'
import { CommandPalette } from './commands/CommandPalette.tsx'
import { KeyboardShortcuts } from './commands/KeyboardShortcuts.tsx'
import { createPaneCommands } from './commands/paneCommands.ts'
import { type DialogName, useDialogs } from './dialogs/dialogStore.ts'
import { AppHeader } from './header/AppHeader.tsx'
import { useCurrentProtocolLayer } from './layer/useCurrentProtocolLayer.ts'
import { useIsChoosingLectureStep } from './lecture/editor/choosingStep.ts'
import { toWholeLectureId } from './lecture/lectureTitles.ts'
import { LECTURE_URL_HANDLERS } from './lecture/routing/lectureRouting.ts'
import { useSpeakerViewSync } from './lecture/speaker/useSpeakerViewSync.ts'
import { useOfflinePreparation } from './offline/useOfflinePreparation.ts'
import { BlankScreen } from './presenter/BlankScreen.tsx'
import { useFullScreenSync } from './presenter/presenterMode.ts'
import { FileDropZone } from './routing/FileDropZone.tsx'
import { useUrlSync } from './routing/links.ts'
import { usePageTitle } from './routing/usePageTitle.ts'
import { BackToLectureButton } from './search/BackToLectureButton.tsx'
import { ErrorBoundary } from './shell/ErrorBoundary.tsx'
import { LoadingIndicator } from './shell/LoadingIndicator.tsx'
import { LazyLabPage, useLabViews, useLabWithContents } from './shell/labLoaders.ts'
import {
  LazyActivityPanel,
  LazyLabPageHost,
  LazyLectureBar,
  LazyLecturePage,
  LazySectionPage,
} from './shell/lazyPages.ts'
import { NoticeList } from './shell/NoticeList.tsx'
import { useApplyTheme } from './shell/useTheme.ts'
import { TourOverlay } from './tour/TourOverlay.tsx'

/** The root component. Renders the embedded player, the speaker view or the full app, depending on the URL. */
export function App() {
  return (
    <ErrorBoundary>
      <Suspense fallback={<LoadingIndicator />}>
        {isEmbedded ? <EmbeddedPage /> : speakerViewWindowId !== null ? <SpeakerView /> : <AppShell />}
      </Suspense>
    </ErrorBoundary>
  )
}

// Pages are loaded lazily, because only one of them is shown at a time.
const HomePage = lazyComponent(async () => (await import('./home/HomePage.tsx')).HomePage)
const TopicPage = lazyComponent(async () => (await import('./topic/TopicPage.tsx')).TopicPage)
const SummaryPage = lazyComponent(async () => (await import('./topic/TopicSummaryPage.tsx')).TopicSummaryPage)
const TeachPage = lazyComponent(async () => (await import('./teach/TeachPage.tsx')).TeachPage)
const GradingPage = lazyComponent(async () => (await import('./assignments/results/GradingPage.tsx')).GradingPage)
const EditorPage = lazyComponent(
  async () => (await import('./lecture/editor/components/LectureEditorPage.tsx')).LectureEditorPage,
)
const PracticePage = lazyComponent(async () => (await import('./practice/PracticePage.tsx')).PracticePage)
const AddStepToLectureBar = lazyComponent(
  async () => (await import('./lecture/editor/components/AddStepToLectureBar.tsx')).AddStepToLectureBar,
)
const SpeakerView = lazyComponent(async () => (await import('./lecture/speaker/SpeakerView.tsx')).SpeakerView)
const EmbeddedPage = lazyComponent(async () => (await import('./embed/EmbeddedPage.tsx')).EmbeddedPage)
const StudyFooter = lazyComponent(async () => (await import('./lecture/study/StudyFooter.tsx')).StudyFooter)
const LayerPage = lazyComponent(async () => (await import('./layer/ProtocolLayerPage.tsx')).ProtocolLayerPage)

const NextStopPreloader = lazyComponent<object>(() =>
  import('./lecture/NextStopPreloader.tsx').then(
    (loaded) => loaded.NextStopPreloader,
    // Each stop then loads when it is opened.
    () => () => null,
  ),
)

const InkLayer = lazyComponent<object>(() =>
  import('./ink/InkLayer.tsx').then(
    (loaded) => loaded.InkLayer,
    // The presentation must go on without the pen.
    () => {
      showLoadErrorNotice('the drawing tools')
      return () => null
    },
  ),
)

const SingleFileBars =
  import.meta.env.IS_SINGLE_FILE &&
  lazyComponent(async () => (await import('./standalone/SingleFileBars.tsx')).SingleFileBars)

const UnprotectedWorkBar = lazyComponent<object>(() =>
  import('./assignments/teacher/UnprotectedWorkBar.tsx').then(
    (loaded) => loaded.UnprotectedWorkBar,
    // The next visit asks again.
    () => () => null,
  ),
)

const ExportDialog = lazyComponent(async () => (await import('./export/ExportDialog.tsx')).ExportDialog)

const LectureExportDialog = lazyComponent(
  async () => (await import('./export/LectureExportDialog.tsx')).LectureExportDialog,
)

const ProblemExportDialog = lazyComponent(
  async () => (await import('./practice/export/ProblemExportDialog.tsx')).ProblemExportDialog,
)

const OwnLessonDialog = lazyComponent(async () => (await import('./own-system/OwnLessonDialog.tsx')).OwnLessonDialog)

const CommonDialogs = lazyComponent(async () => (await import('./dialogs/CommonDialogs.tsx')).CommonDialogs)
const COMMON_DIALOG_NAMES: readonly DialogName[] = [
  'help',
  'glossary',
  'run',
  'qr',
  'rename',
  'embed',
  'add-to-lecture',
]

function PageOfTopic({ id, isSummary }: { id: string; isSummary: boolean }) {
  const topic = findById(COURSE_TOPICS, id)
  return topic && (isSummary ? <SummaryPage topic={topic} /> : <TopicPage topic={topic} />)
}

function AppShell() {
  useUrlSync(LABS, LECTURE_URL_HANDLERS)
  useSpeakerViewSync()
  useApplyTheme()
  useFullScreenSync()
  useOfflinePreparation(!isLecturePreviewIframe)
  const presenting = useIsPresenting()
  const page = useView((view) => view.page)
  const runLabId = useSession((session) => session.opened?.scenario.lab)
  const labId = page === undefined ? runLabId : page.kind === 'lab' ? page.lab : undefined
  const registeredLab = findLabById(labId)
  const lab = useLabWithContents(registeredLab)
  const views = useLabViews(page === undefined ? registeredLab : undefined)
  const layer = useCurrentProtocolLayer()
  const panes = layer?.views.panes.filter(({ id }) => id === 'Checks' || layer.lens.panes.includes(id))
  usePageTitle(page, lab)
  const isChoosingStep = useIsChoosingLectureStep() && page?.kind !== 'editor'
  const { topic, hasActivity, hasPanelColumn, isStudying } = useCurrentLectureStopStore()
  const dialog = useDialogs((dialogs) => dialogs.open)
  return (
    <div
      className={`${styles.app} ${presenting ? styles.presenting : ''}`}
      data-app
      data-panel-column={hasPanelColumn || undefined}
    >
      {!presenting && (
        <div className={styles.top}>
          <AppHeader lab={isStudying ? undefined : lab} page={page} views={isStudying ? undefined : views} />
          <Suspense>{isChoosingStep && <AddStepToLectureBar />}</Suspense>
          {SingleFileBars && !isAppCopyIframe && (
            <Suspense>
              <SingleFileBars />
            </Suspense>
          )}
          <Suspense>{!isAppCopyIframe && hasTeacherWorkInSharedStorage() && <UnprotectedWorkBar />}</Suspense>
        </div>
      )}
      <NoticeList />
      {/* The key unmounts the previous page at once. Without it, that page would only be hidden while the next one loads. */}
      <Suspense key={page?.kind} fallback={<LoadingIndicator />}>
        {page?.kind === 'home' && <HomePage />}
        {page?.kind === 'topic' && <PageOfTopic key={page.id} {...page} />}
        {page?.kind === 'teach' && <TeachPage />}
        {page?.kind === 'grade' && <GradingPage rest={page.rest} />}
        {page?.kind === 'lecture' && <LazyLecturePage key={toWholeLectureId(page.id)} page={page} />}
        {page?.kind === 'editor' && <EditorPage />}
        {page?.kind === 'practice' && <PracticePage rest={page.rest} />}
        {page?.kind === 'section' && <LazySectionPage page={page} />}
      </Suspense>
      {page === undefined && !(lab && views) && <LoadingIndicator />}
      {page === undefined && lab && views && (
        <Suspense fallback={<LoadingIndicator />}>
          {layer ? (
            <LayerPage lab={lab} views={views} layer={layer} />
          ) : (
            <LazyLabPage key={lab.id} lab={lab} views={views} />
          )}
        </Suspense>
      )}
      {page?.kind === 'lab' && lab && (
        <Suspense fallback={<LoadingIndicator />}>
          <LazyLabPageHost key={`${lab.id}/${page.id}`} lab={lab} page={page} />
        </Suspense>
      )}
      <LoadingBoundary>{hasActivity && <LazyActivityPanel />}</LoadingBoundary>
      <Suspense>
        {isStudying ? (
          <StudyFooter />
        ) : (
          (page?.kind === 'lab' || (page?.kind === 'practice' && topic !== undefined)) && <LazyLectureBar />
        )}
      </Suspense>
      {!isAppCopyIframe && !isStudying && <TourOverlay />}
      <FileDropZone />
      <KeyboardShortcuts />
      <CommandPalette commands={views && [...createPaneCommands(panes ?? views.panes), ...(views.commands ?? [])]} />
      <Suspense>
        {dialog !== undefined && COMMON_DIALOG_NAMES.includes(dialog) && (
          <CommonDialogs legend={views ? (layer?.views ?? views).legend : []} />
        )}
        {dialog === 'take-along' && <ExportDialog />}
        {dialog === 'export-lecture' && <LectureExportDialog />}
        {dialog === 'export-problems' && <ProblemExportDialog />}
        {dialog === 'own-lesson' && <OwnLessonDialog />}
      </Suspense>
      <BackToLectureButton />
      <Suspense>{presenting && !isLecturePreviewIframe && <InkLayer />}</Suspense>
      <Suspense>{topic !== undefined && !isAppCopyIframe && <NextStopPreloader />}</Suspense>
      <BlankScreen />
    </div>
  )
}
