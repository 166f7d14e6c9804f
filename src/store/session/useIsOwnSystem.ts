import { useCurrentLectureStopStore } from '../presentedStop.ts'
import { isOwnSystem } from './ownSystem.ts'
import { useSession } from './session.ts'

export function useIsOwnSystem(): boolean {
  // `isOwnSystem` reads this value too.
  useCurrentLectureStopStore(({ topic }) => topic)
  return useSession(({ opened }) => isOwnSystem(opened))
}
