import type { Plugin } from 'vite'
import { BREAKPOINTS } from '../src/ui/breakpoints.ts'

/** Replaces each `(--name)` in a media query or container query with that breakpoint's query. */
function expandBreakpoints(query: string): string {
  return query.replace(/\(--([\w-]+)\)/g, (_, name: string) => {
    if (!Object.hasOwn(BREAKPOINTS, name)) throw new Error(`There is no breakpoint named --${name}.`)
    return BREAKPOINTS[name as keyof typeof BREAKPOINTS]
  })
}

/** A Vite plugin that lets style sheets name the breakpoints that scripts use. Browsers cannot do this yet. */
export function breakpointsPlugin(): Plugin {
  return {
    name: 'breakpoints',
    config: () => ({
      css: {
        postcss: {
          plugins: [
            {
              postcssPlugin: 'breakpoints',
              // Runs last, so that it also sees the rules that `composes` copies from other files.
              OnceExit(root) {
                root.walkAtRules(/^(?:media|container)$/, (rule) => {
                  rule.params = expandBreakpoints(rule.params)
                })
              },
            },
          ],
        },
      },
    }),
  }
}
