import { use, useMemo } from 'react'
import type { Permissions } from '../../scene/sceneInput.ts'
import { ComparedRunLetterContext } from '../../store/compareSide.ts'
import { isEmbedded } from '../../store/embedded.ts'
import { useIsQuestionOpen, useIsStudying } from '../../store/presentedStop.ts'
import { useIsOwnSystem } from '../../store/session/useIsOwnSystem.ts'
import { useIsPresenting } from '../../store/view.ts'
import { NodeMenusInStackLayerContext } from '../stage/stackLayerContext.ts'

/** Translates the page's modes into the things that the user may do. A lab learns nothing else about the modes. */
export function usePermissions(): Permissions {
  const isCompared = use(ComparedRunLetterContext) !== undefined
  const isLayer = use(NodeMenusInStackLayerContext) !== undefined
  const isQuestionOpen = useIsQuestionOpen()
  const canEdit = !isEmbedded && !isCompared && !isLayer && !isQuestionOpen
  const canBuild = useIsOwnSystem() && canEdit
  const canInspect = !useIsPresenting()
  const canExplore = !useIsStudying()
  return useMemo(() => ({ canEdit, canBuild, canInspect, canExplore }), [canEdit, canBuild, canInspect, canExplore])
}
