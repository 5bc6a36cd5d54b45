import type { Theme } from 'vitepress';
import DefaultTheme from 'vitepress/theme-without-fonts';
import { defineComponent, h, type VNode } from 'vue';
import '@lolraft/tool-book/style.css';
import '@lolraft/tool-playground/style.css';
import { BookPlayground } from './book-playground.js';
import { useSidebarScroll } from './sidebar-scroll.js';

export default {
  extends: DefaultTheme,
  Layout: defineComponent(() => {
    useSidebarScroll();
    return (): VNode => h(DefaultTheme.Layout);
  }),
  enhanceApp({ app }) {
    app.component('BookPlayground', BookPlayground);
  },
} satisfies Theme;
