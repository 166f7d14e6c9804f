import type { ReactElement } from 'react'
import { useDialogs } from '../dialogs/dialogStore.ts'
import { LessonValuesDialog } from './LessonValuesDialog.tsx'
import { rememberSystemOfLesson, runLesson, useOwnLessonRequest } from './ownLessonCommands.ts'

/** The dialog of "Use my numbers" on a lesson's page. */
export function OwnLessonDialog(): ReactElement | undefined {
  const request = useOwnLessonRequest()
  if (request === undefined) return undefined
  const { lesson, typed, title } = request
  return (
    <LessonValuesDialog
      title={title}
      form={lesson.form}
      initial={typed}
      submitLabel="Run the lesson"
      onChange={(name, changed) => {
        if (name in lesson.system.fields) rememberSystemOfLesson(lesson, changed)
      }}
      onSubmit={(_, entered) => {
        if (runLesson(lesson, entered)) useDialogs.getState().close()
      }}
    />
  )
}
