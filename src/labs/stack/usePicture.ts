import { useMemo } from 'react'
import type { StackConfig } from '../../protocols/stack/config.ts'
import { useSession } from '../../store/session.ts'
import { useView } from '../../store/view.ts'
import { outagesOf } from './picture/outages.ts'
import { type Picture, pictureOf } from './picture/picture.ts'
import { machineOf } from './picture/places.ts'

/**
 * Returns the view model of the current frame. If several machines have crashed, it describes the crash of the selected
 * machine, or else the latest crash.
 */
export function usePicture(): Picture | undefined {
  const { frame, scenario, recording } = useSession(({ opened }) => opened) ?? {}
  const chosen = useView((view) => view.selected)
  return useMemo(() => {
    if (scenario?.lab !== 'stack' || !frame || !recording) return undefined
    const config = scenario.config as StackConfig
    const past = outagesOf(recording).filter(({ crashStep }) => crashStep.index <= frame.cursor)
    return pictureOf(
      frame,
      config,
      past.findLast(({ machine }) => machine === machineOf(chosen, config)) ?? past.at(-1),
    )
  }, [frame, scenario, recording, chosen])
}
