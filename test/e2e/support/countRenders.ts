// Counts the components that React renders, through the hook that it offers to its developer tools.
import type { Page } from '@playwright/test'

/** The first selector that contains a component's element names its part of the page. */
const PARTS = {
  figure: '[data-figure]',
  header: 'header:not(main *)',
  menus: '[aria-haspopup], [data-radix-popper-content-wrapper]',
  panels: ':has(> [data-toggle]), aside, section:has([data-property])',
  rest: 'html',
}

function installHook(parts) {
  const [COMPONENT_TAGS, PORTAL_TAG, PERFORMED_WORK] = [[0, 1, 11, 15], 4, 1]
  function listElements(fiber) {
    if (fiber.stateNode instanceof Element) return [fiber.stateNode]
    const elements = []
    for (let child = fiber.child; child; child = child.sibling) elements.push(...listElements(child))
    return elements
  }
  function visit(fiber, parent) {
    if (COMPONENT_TAGS.includes(fiber.tag) && fiber.flags & PERFORMED_WORK) {
      const elements = listElements(fiber)
      const element = elements.length === 1 ? elements[0] : parent
      const [part] = Object.entries(parts).find(([, selector]) => element.closest(selector)) ?? ['rest']
      globalThis.renderCounts[part]++
    }
    // React keeps the old children of a subtree that it has skipped.
    if (fiber.child === fiber.alternate?.child) return
    const own = fiber.tag === PORTAL_TAG ? fiber.stateNode.containerInfo : fiber.stateNode
    for (let child = fiber.child; child; child = child.sibling) visit(child, own instanceof Element ? own : parent)
  }
  globalThis.__REACT_DEVTOOLS_GLOBAL_HOOK__ = {
    supportsFiber: true,
    inject: () => 1,
    onCommitFiberRoot: (_, root) => globalThis.renderCounts && visit(root.current, document.body),
  }
}

/** Call it before the app loads. Returns a function that counts the renders of an action, by their part of the page. */
export async function watchRenders(page: Page) {
  await page.addInitScript(installHook, PARTS)
  return async (act: () => Promise<unknown>) => {
    await page.evaluate((names) => {
      globalThis.renderCounts = Object.fromEntries(names.map((name) => [name, 0]))
    }, Object.keys(PARTS))
    await act()
    // Effects can cause further renders.
    return page.evaluate(async () => {
      await new Promise((resolve) => requestAnimationFrame(() => requestAnimationFrame(resolve)))
      return globalThis.renderCounts
    })
  }
}
