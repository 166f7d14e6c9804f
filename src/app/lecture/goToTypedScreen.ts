import { listLectureScreens } from '../../engine/lecture/lecture.ts'
import { NOTICE_UNTIL_STEP_CHANGES, showInfoNotice } from '../../store/notices.ts'
import { mainView } from '../../store/view.ts'
import { useBlankScreen } from '../presenter/presenterMode.ts'
import { isInLecture, useLecture } from './lectureStore.ts'
import { showScreenOfOpenLecture } from './showScreenOfOpenLecture.ts'
import { readTypedScreenNumber } from './typedScreenNumber.ts'

/** While a lecture is presented, a number followed by Enter opens that screen. */
export function handleTypedScreenNumber(event: KeyboardEvent): void {
  const { presenting, isChangingSettings } = mainView.getState()
  const isEnabled = presenting && !isChangingSettings && isInLecture() && !useBlankScreen.getState().isBlank
  const number = readTypedScreenNumber(event, isEnabled)
  if (number !== undefined) openScreenByNumber(number)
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
