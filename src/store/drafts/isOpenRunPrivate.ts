import { useCurrentLectureStopStore } from '../presentedStop.ts'
import { getRunOfMainSession } from '../session/session.ts'
import { findTeacherAccess } from './teacherAccess.ts'

/**
 * Whether drafts of the open run's code must be encrypted. A teacher's task, a replay and any changed run may hold a
 * solution, so only an unchanged lesson is known to be public.
 */
export const isOpenRunPrivate = (): boolean =>
  findTeacherAccess() !== undefined &&
  (getRunOfMainSession()?.source.builtIn === undefined || useCurrentLectureStopStore.getState().task !== undefined)
