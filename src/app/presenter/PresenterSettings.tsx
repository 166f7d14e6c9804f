import { Settings2, Undo2 } from 'lucide-react'
import { use, useEffect, useRef } from 'react'
import { flushSync } from 'react-dom'
import { NOTICE_UNTIL_STEP_CHANGES, showInfoNotice } from '../../store/notices.ts'
import { useSession } from '../../store/session/session.ts'
import { mainView, useView } from '../../store/view.ts'
import { useIsChangingSettings } from '../../ui/page/useScreenToggles.ts'
import { useDialogs } from '../dialogs/dialogStore.ts'
import { isInLecture, useLecture } from '../lecture/lectureStore.ts'
import { LabContext } from '../run-page/labContext.ts'
import styles from './PresenterSettings.module.css'
import { presenterSettings } from './presenterMode.ts'
import { discardSettingChanges, openPresenterSettings } from './settingChanges.ts'

/** The footer's Settings button, if the screen has settings. A challenge fixes them, and Predict needs the footer. */
export function PresenterSettings({ buttonClass }: { buttonClass: string | undefined }) {
  const isChallenge = useSession(({ opened }) => opened?.scenario.goal !== undefined)
  const hasSettings = useView(({ page, revealsFuture }) => (page ? page.kind === 'lab' : revealsFuture && !isChallenge))
  return hasSettings && <SettingsAndButton buttonClass={buttonClass} />
}

/** A run's main settings take the place of the footer's caption, so the figure keeps its size. A page shows its own. */
function SettingsAndButton({ buttonClass }: { buttonClass: string | undefined }) {
  const views = use(LabContext)?.views
  const isOpen = useIsChangingSettings()
  const isLecture = useLecture(isInLecture)
  const group = useRef<HTMLDivElement>(null)
  useEffect(() => {
    presenterSettings.toggle = () => {
      if (mainView.getState().isChangingSettings) return void discardSettingChanges()
      flushSync(openPresenterSettings)
      group.current?.focus()
      if (group.current || hasVisibleControlOnPage()) return
      discardSettingChanges()
      showInfoNotice('This screen has no settings', [], { ...NOTICE_UNTIL_STEP_CHANGES, isBesideTopicLine: true })
    }
    // The document gets a key after the open menus, and before the shortcuts, which listen on the window.
    document.addEventListener('keydown', handleKeyWhileOpen)
    return () => {
      document.removeEventListener('keydown', handleKeyWhileOpen)
      presenterSettings.toggle = undefined
    }
  }, [])
  const label = isOpen ? (isLecture ? 'Back to the lecture' : 'Reset and close') : 'Change a setting'
  return (
    <>
      {isOpen && views && (
        <div ref={group} className={styles.settings} role="group" aria-label="Settings" tabIndex={-1}>
          {views.QuickSettings && <views.QuickSettings />}
          <views.Parameters />
        </div>
      )}
      <button
        type="button"
        className={isOpen ? styles.back : buttonClass}
        aria-label={label}
        title={`${label} (E)`}
        onClick={() => presenterSettings.toggle?.()}
      >
        {isOpen ? <Undo2 /> : <Settings2 />}
        {isOpen && <span>{label}</span>}
      </button>
    </>
  )
}

const hasVisibleControlOnPage = (): boolean =>
  [...document.querySelectorAll('main :is(button, input, select)')].some(
    (control) => control.getClientRects().length > 0,
  )

/** Whether a focused control would change its value on a key that the lecturer presses to step or to return. */
function isKeyTakenByControl({ key, target, ctrlKey, metaKey, altKey }: KeyboardEvent): boolean {
  if (ctrlKey || metaKey || altKey) return false
  if (target instanceof HTMLSelectElement) return /^(Page|Arrow(Left|Right)|Home|End|[ek.]$)/i.test(key)
  return target instanceof HTMLInputElement && key.startsWith('Page')
}

/**
 * Esc closes the settings instead of ending presenter mode. A control keeps the focus after a choice, and the next
 * press of Page Down must still step through the run instead of choosing another value.
 */
function handleKeyWhileOpen(event: KeyboardEvent): void {
  if (!mainView.getState().isChangingSettings || event.defaultPrevented || useDialogs.getState().open) return
  if (event.key === 'Escape') {
    event.preventDefault()
    discardSettingChanges()
  } else if (isKeyTakenByControl(event)) {
    event.preventDefault()
    // The shortcuts ignore a key whose target is such a control.
    window.dispatchEvent(new KeyboardEvent('keydown', event))
  }
}
