import { GitBranch, Undo2 } from 'lucide-react'
import { use, useEffect, useRef } from 'react'
import { flushSync } from 'react-dom'
import { NOTICE_UNTIL_STEP_CHANGES, showInfoNotice } from '../../store/notices.ts'
import { isPanelOpen } from '../../store/panel.ts'
import { useIsQuestionOpen } from '../../store/presentedStop.ts'
import { useSession } from '../../store/session/session.ts'
import { mainView, useView } from '../../store/view.ts'
import { isDialogOpen } from '../../ui/dialog/isDialogOpen.ts'
import { useIsChangingSettings } from '../../ui/page/useScreenToggles.ts'
import { useImageCaptureStatus } from '../export/useImageCaptureStatus.ts'
import { isInLecture, useLecture } from '../lecture/lectureStore.ts'
import { LabContext } from '../run-page/labContext.ts'
import { presenterSettings } from './presenterMode.ts'
import { discardSettingChanges, openPresenterSettings } from './settingChanges.ts'
import styles from './WhatIfButton.module.css'
import { WhatIfList } from './WhatIfList.tsx'

/** The footer's "What if…" button. A challenge fixes the settings, and Predict needs the footer. */
export function WhatIfButton() {
  const isChallenge = useSession(({ opened }) => opened?.scenario.goal !== undefined)
  const canChange = useView(({ page, revealsFuture }) => (page ? page.kind === 'lab' : revealsFuture && !isChallenge))
  const isQuestion = useIsQuestionOpen()
  const isExporting = useImageCaptureStatus(({ isCapturing }) => isCapturing)
  if (!canChange || isExporting) return null
  if (!isQuestion) return <ButtonOrList />
  // A change could give away the answer. The button keeps its place, so that the arrows stay under the pointer.
  return (
    <button type="button" className={styles.button} title="Reveal the answer first" disabled>
      <GitBranch />
      What if…
    </button>
  )
}

/** For a run, the button opens the list. Any other page shows its own settings. */
function ButtonOrList() {
  const views = use(LabContext)?.views
  const isOpen = useIsChangingSettings()
  const isLecture = useLecture(isInLecture)
  const list = useRef<HTMLElement>(null)
  useEffect(() => {
    presenterSettings.toggle = () => {
      if (mainView.getState().isChangingSettings) return void discardSettingChanges()
      flushSync(openPresenterSettings)
      list.current?.focus()
      if (list.current || hasVisibleControlOnPage()) return
      discardSettingChanges()
      showInfoNotice('This page has no settings', [], { ...NOTICE_UNTIL_STEP_CHANGES, isBesideTopicLine: true })
    }
    // The document gets a key after the open menus, and before the shortcuts, which listen on the window.
    document.addEventListener('keydown', handleKeyWhileOpen)
    return () => {
      document.removeEventListener('keydown', handleKeyWhileOpen)
      presenterSettings.toggle = undefined
    }
  }, [])
  const label = isOpen ? (isLecture ? 'Back to the lecture' : 'Reset and close') : 'What if…'
  const button = (
    <button type="button" className={styles.button} title={`${label} (E)`} onClick={() => presenterSettings.toggle?.()}>
      {isOpen ? <Undo2 /> : <GitBranch />}
      {label}
    </button>
  )
  return isOpen && views ? (
    <WhatIfList ref={list} views={views}>
      {button}
    </WhatIfList>
  ) : (
    button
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

/** Whether a shortcut on Esc has something to close that is smaller than the settings. */
const isEscapeTaken = (): boolean =>
  isPanelOpen('Why') || isPanelOpen('Futures') || mainView.getState().followedWord !== undefined

/**
 * Esc closes the settings instead of ending presenter mode. A control keeps the focus after a choice, and the next
 * press of Page Down must still step through the run instead of choosing another value.
 */
function handleKeyWhileOpen(event: KeyboardEvent): void {
  if (!mainView.getState().isChangingSettings || event.defaultPrevented || isDialogOpen()) return
  if (event.key === 'Escape') {
    if (isEscapeTaken()) return
    event.preventDefault()
    discardSettingChanges()
  } else if (isKeyTakenByControl(event)) {
    event.preventDefault()
    // The shortcuts ignore a key whose target is such a control.
    window.dispatchEvent(new KeyboardEvent('keydown', event))
  }
}
