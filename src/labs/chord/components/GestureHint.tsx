import { usePermissions } from '../../../ui/page/usePermissions.ts'

/** A sentence after a figure's text that tells the user what to click. An audience and an export do not get it. */
export function GestureHint({ children }: { children: string }) {
  return usePermissions().canInspect && <span className="screen-only" data-control>{` ${children}`}</span>
}
