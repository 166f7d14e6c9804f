import { Monitor, Settings2 } from 'lucide-react'
import { Suspense, useRef } from 'react'
import { setPredictMode, useIsInPredictMode } from '../../features/predict/quizControls.ts'
import type { LabViews, LabWithContents } from '../../labs/lab.ts'
import { useCurrentLectureStopStore, useIsStudying } from '../../store/presentedStop.ts'
import { useSession } from '../../store/session/session.ts'
import type { PageRoute } from '../../store/view.ts'
import { BREAKPOINTS } from '../../ui/breakpoints.ts'
import { Button } from '../../ui/controls/Button.tsx'
import { useMediaQuery } from '../../ui/hooks/useMediaQuery.ts'
import { lazyComponent } from '../../ui/lazyComponent.ts'
import parameterMenu from '../../ui/menus/ParameterMenu.module.css'
import { useMenuLibrary } from '../../ui/menus/useMenuLibrary.ts'
import { enterPresenterMode } from '../presenter/presenterMode.ts'
import { navigateToPath } from '../routing/openPath.ts'
import { useInertWhileNavigating } from '../routing/pendingNavigation.ts'
import { SearchBox } from '../search/SearchBox.tsx'
import { Logo } from '../shell/Logo.tsx'
import styles from './AppHeader.module.css'
import { MainMenu, ShareMenu } from './CommandMenus.tsx'
import { NavigationMenus } from './NavigationMenus.tsx'
import { ScenarioPicker } from './ScenarioPicker.tsx'
import { type FoldedMenu, useFoldedMenu } from './useFoldedMenu.ts'

const LectureEditorToolbar = lazyComponent(
  async () => (await import('../lecture/editor/components/LectureEditorToolbar.tsx')).LectureEditorToolbar,
)

const StudiedLectureTitle = lazyComponent(
  async () => (await import('../lecture/study/StudiedLectureTitle.tsx')).StudiedLectureTitle,
)

interface Props {
  /** Undefined on the home page. */
  readonly lab: LabWithContents | undefined
  /** Undefined while a run is shown. */
  readonly page: PageRoute | undefined
  readonly views: LabViews | undefined
}

/** The bar at the top of every page: navigation on the left, commands on the right. */
export function AppHeader({ lab, page, views }: Props) {
  const isRun = lab !== undefined && page === undefined
  const isStudying = useIsStudying()
  const isAssignment = useCurrentLectureStopStore((stop) => stop.isAssignment)
  const isPresentable = !isAssignment && (isRun || isStudying || page?.kind === 'lab' || page?.kind === 'practice')
  const isShareable = isPresentable || page?.kind === 'topic'
  const isChallenge = useSession(({ opened }) => opened?.scenario.goal !== undefined)
  const hasSettings = views !== undefined && !isChallenge
  // On a phone, the scenario's title needs the whole bar.
  const isPhone = useMediaQuery(BREAKPOINTS.phone)
  const isFolded = isPhone && (lab !== undefined || isStudying)
  const mainMenuButton = useRef<HTMLButtonElement>(null)
  const topicsMenu = useFoldedMenu(mainMenuButton, isFolded)
  const settingsMenu = useFoldedMenu(mainMenuButton, isFolded)
  const shareMenu = useFoldedMenu(mainMenuButton, isFolded)
  const isPredicting = useIsInPredictMode() && isRun
  const foldedItems = [
    isFolded && { label: 'Topics', run: () => topicsMenu.onOpenChange(true) },
    isFolded && { label: 'Teach', run: () => navigateToPath('/teach') },
    isFolded && hasSettings && { label: 'Settings', run: () => settingsMenu.onOpenChange(true) },
    isFolded && !isAssignment && { label: 'Share', run: () => shareMenu.onOpenChange(true) },
    isPhone && isPresentable && { label: 'Present (P)', run: enterPresenterMode },
    isPhone && isPredicting && { label: 'Stop predicting (Q)', run: () => setPredictMode(false) },
  ].filter((item) => item !== false)
  return (
    <header className={`${styles.bar} ${isFolded ? styles.folded : ''}`} data-part="header">
      <a className={styles.brand} href="#/" aria-label="Clusterscope">
        <Logo />
        <span>Clusterscope</span>
      </a>
      <NavigationMenus page={page} topicsMenu={topicsMenu} />
      {lab && <ScenarioPicker lab={lab} page={page} />}
      <Suspense>{isStudying && <StudiedLectureTitle />}</Suspense>
      {hasSettings && <SettingsMenu views={views} menu={settingsMenu} />}
      <Suspense>{page?.kind === 'editor' && <LectureEditorToolbar placement="header" />}</Suspense>
      <span className={styles.tools}>
        {isPredicting && !isPhone && (
          <Button title="Leave Predict mode (Q)" onClick={() => setPredictMode(false)}>
            Stop predicting
          </Button>
        )}
        <SearchBox />
        {isShareable && <ShareMenu page={page} menu={shareMenu} />}
        {isPresentable && !isPhone && (
          <Button weight="quiet" title="Presenter mode (P)" onClick={enterPresenterMode}>
            <Monitor size={18} />
            <span className={styles.label}>Present</span>
          </Button>
        )}
        <MainMenu isRun={isRun} foldedItems={foldedItems} buttonRef={mainMenuButton} />
      </span>
    </header>
  )
}

/** The parameters of the scenario. */
function SettingsMenu({ views, menu }: { views: LabViews; menu: FoldedMenu }) {
  const fields = useInertWhileNavigating<HTMLDivElement>()
  const Popup = useMenuLibrary()?.Popup
  if (Popup === undefined) return null
  return (
    <Popup
      {...menu}
      trigger={
        <Button weight="quiet" className={styles.settings} title="Change the parameters of this scenario">
          <Settings2 size={18} />
          <span className={styles.label}>Settings</span>
        </Button>
      }
      aria-label="Settings"
    >
      <div ref={fields} className={parameterMenu.parameters}>
        {views.QuickSettings && (
          <div data-quick-settings>
            <views.QuickSettings />
          </div>
        )}
        <views.Parameters />
      </div>
    </Popup>
  )
}
