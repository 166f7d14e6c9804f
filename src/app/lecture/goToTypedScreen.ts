import { listLectureScreens } from '../../engine/lecture/lecture.ts'
import { NOTICE_UNTIL_STEP_CHANGES, showInfoNotice } from '../../store/notices.ts'
import { usePreferences } from '../../store/preferences.ts'
import { mainView } from '../../store/view.ts'
import { isDialogOpen, isTyping } from '../commands/keyEvents.ts'
import { useBlankScreen } from '../presenter/presenterMode.ts'
import { useScreenNumber } from '../presenter/screenNumberStore.ts'
import { isInLecture, useLecture } from './lectureStore.ts'
import { showScreenOfOpenLecture } from './showScreenOfOpenLecture.ts'

const MAX_DIGITS = 5

/** While a lecture is presented, a number followed by Enter opens that screen. Any other key discards the digits. */
export function handleTypedScreenNumber(event: KeyboardEvent): void {
  const { key } = event
  const { typed } = useScreenNumber.getState()
  // Some keyboards need Shift for their digits.
  if (key === 'Shift') return
  const isListening =
    mainView.getState().presenting &&
    isInLecture() &&
    !useBlankScreen.getState().isBlank &&
    usePreferences.getState().letterKeys &&
    !(event.ctrlKey || event.metaKey || event.altKey || isTyping(event.target) || isDialogOpen())
  // No number starts with 0, so that key still resets the zoom.
  const isDigit = isListening && /^[1-9]\d*$/.test(typed + key)
  const endsOrEdits = isListening && typed !== '' && ['Enter', 'Escape', 'Backspace'].includes(key)
  const next = isDigit
    ? (typed + key).slice(0, MAX_DIGITS)
    : endsOrEdits && key === 'Backspace'
      ? typed.slice(0, -1)
      : ''
  if (next !== typed) useScreenNumber.setState({ typed: next })
  if (!isDigit && !endsOrEdits) return
  event.preventDefault()
  event.stopImmediatePropagation()
  if (key === 'Enter') openScreenByNumber(Number(typed))
}

function openScreenByNumber(number: number): void {
  const screens = listLectureScreens(useLecture.getState().lecture ?? { sections: [] })
  const screen = screens[number - 1]
  if (screen !== undefined) void showScreenOfOpenLecture(screen)
  else
    showInfoNotice(
      `There is no screen ${number}`,
      [`The last screen is number ${screens.length}.`],
      NOTICE_UNTIL_STEP_CHANGES,
    )
}
