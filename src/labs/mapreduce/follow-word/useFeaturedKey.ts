import { useMemo } from 'react'
import { sentenceToText } from '../../../engine/kernel/role.ts'
import { currentKeyStepClaim } from '../../../store/player/keySteps.ts'
import { usePlayer } from '../../../store/player/player.ts'
import { useSession } from '../../../store/session/session.ts'

/** Returns the first key that the headline of the current key step quotes. The figure highlights this key. */
export function useFeaturedKey(): string | undefined {
  const opened = useSession((session) => session.opened)
  const isInKeySteps = usePlayer((player) => player.steppingMode === 'beats')
  return useMemo(() => {
    const claim = opened && isInKeySteps ? currentKeyStepClaim(opened) : undefined
    return claim && /"([^"]+)"/.exec(sentenceToText(claim))?.[1]
  }, [opened, isInKeySteps])
}
