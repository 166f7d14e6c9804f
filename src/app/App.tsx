import { lazy, Suspense } from 'react'
import { LABS } from '../labs/registry.ts'
import { isEmbedded } from '../store/embedded.ts'
import { useSession } from '../store/session.ts'
import { type PageRoute, useView } from '../store/view.ts'
import styles from './App.module.css'
import { FileDropZone } from './DropZone.tsx'
import { type DialogName, useDialogs } from './dialogs.ts'
import { ErrorBoundary } from './ErrorPage.tsx'
import { LabExtraPage } from './ExtraPage.tsx'
import { TourOverlay } from './firstMinute/FirstMinute.tsx'
import { AppHeader } from './header/Header.tsx'
import { useCurrentLayer } from './inside/useLayer.ts'
import { KeyboardShortcuts } from './Keyboard.tsx'
import { loadLabRunPage, useLabViews, useLabWithContents } from './labParts.ts'
import { LectureBar } from './lecture/LectureBar.tsx'
import { NoticeList } from './Notices.tsx'
import { CommandPalette } from './Palette.tsx'
import { createPaneCommands } from './paneCommands.ts'
import { useSpeakerSync } from './speaker/useSpeaker.ts'
import { UpdatePrompt } from './UpdatePrompt.tsx'
import { useUrlSync } from './useLink.ts'
import { usePageTitle } from './usePageTitle.ts'
import { useApplyTheme } from './useTheme.ts'

const searchParams = new URLSearchParams(location.search)
const isSpeaker = searchParams.has('speaker')
const isMirror = searchParams.has('follow')

/** The root component. Renders the embedded player, the speaker view or the full app, depending on the URL. */
export function App() {
  return (
    <ErrorBoundary>
      <Suspense>{isEmbedded ? <EmbeddedPage /> : isSpeaker ? <SpeakerView /> : <AppShell />}</Suspense>
    </ErrorBoundary>
  )
}

// Pages are loaded lazily, because only one of them is shown at a time.
const HomePage = lazy(async () => ({ default: (await import('./home/Home.tsx')).HomePage }))
const LecturePage = lazy(async () => ({
  default: (await import('./lecture/LecturePage.tsx')).LecturePage,
}))
const SpeakerView = lazy(async () => ({ default: (await import('./speaker/Speaker.tsx')).SpeakerView }))
const EmbeddedPage = lazy(async () => ({
  default: (await import('./embedded/EmbeddedPage.tsx')).EmbeddedPage,
}))
const LabPage = lazy(async () => ({ default: (await loadLabRunPage()).LabRunPage }))
const LayerPage = lazy(async () => ({ default: (await import('./inside/LayerPage.tsx')).LayerPage }))

const ExportDialog = lazy(async () => ({ default: (await import('./export/TakeAlong.tsx')).ExportDialog }))

const LectureExportDialog = lazy(async () => ({
  default: (await import('./export/LectureSlides.tsx')).LectureExportDialog,
}))

const CommonDialogs = lazy(async () => ({ default: (await import('./SmallDialogs.tsx')).CommonDialogs }))
const COMMON_DIALOG_NAMES: readonly DialogName[] = ['help', 'glossary', 'run', 'qr', 'rename']

const EMPTY_LEGEND = [] as const

function AppShell() {
  useUrlSync(LABS)
  useSpeakerSync()
  useApplyTheme()
  const presenting = useView((view) => view.presenting)
  const page = useView((view) => view.page)
  const labId = useSession((session) => session.opened?.scenario.lab)
  const registeredLab = LABS.find(({ id }) => id === findCurrentLabId(page, labId))
  const lab = useLabWithContents(registeredLab)
  const views = useLabViews(page === undefined ? registeredLab : undefined)
  const layer = useCurrentLayer()
  const panes = layer?.views.panes.filter(({ id }) => id === 'Checks' || layer.lens.panes.includes(id))
  usePageTitle(page, lab)
  const dialog = useDialogs((dialogs) => dialogs.open)
  const lecture = /^slides:(.+)/.exec(dialog ?? '')?.[1]
  return (
    <div className={`${styles.app} ${presenting ? styles.presenting : ''}`}>
      {!presenting && <AppHeader lab={lab} page={page} views={views} />}
      <NoticeList />
      {page?.kind === 'home' && (
        <Suspense>
          <HomePage />
        </Suspense>
      )}
      {page?.kind === 'lecture' && (
        <Suspense>
          <LecturePage key={page.id} id={page.id} />
        </Suspense>
      )}
      {page === undefined && lab && views && (
        <Suspense>
          {layer ? (
            <LayerPage lab={lab} views={views} layer={layer} />
          ) : (
            <LabPage key={lab.id} lab={lab} views={views} />
          )}
        </Suspense>
      )}
      {page?.kind === 'lab' && lab && (
        <>
          <LabExtraPage key={page.id} lab={lab} page={page} />
          <LectureBar />
        </>
      )}
      {!isMirror && <TourOverlay />}
      <FileDropZone />
      <KeyboardShortcuts />
      <CommandPalette
        labs={LABS}
        commands={views && [...createPaneCommands(panes ?? views.panes), ...(views.commands ?? [])]}
      />
      <Suspense>
        {dialog !== undefined && COMMON_DIALOG_NAMES.includes(dialog) && (
          <CommonDialogs signs={views ? (layer?.views ?? views).legend : EMPTY_LEGEND} />
        )}
        {dialog === 'take-along' && <ExportDialog />}
        {lecture && <LectureExportDialog id={lecture} />}
      </Suspense>
      <UpdatePrompt />
    </div>
  )
}

/** Returns the ID of the lab that the page belongs to. While a run is shown, returns the run's lab. */
function findCurrentLabId(page: PageRoute | undefined, opened: string | undefined): string | undefined {
  return page === undefined ? opened : page.kind === 'lab' ? page.lab : undefined
}
