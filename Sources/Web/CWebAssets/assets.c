/* The files that nodes serve. Clang embeds them in a second; as Swift arrays they take a minute. */
#include "CWebAssets.h"

#pragma clang diagnostic ignored "-Wc23-extensions"

static const unsigned char panel_ofl_txt[] = {
#embed "../WebAssets/Panel/OFL.txt"
};
static const unsigned char panel_branding_js[] = {
#embed "../WebAssets/Panel/branding.js"
};
static const unsigned char panel_charts_js[] = {
#embed "../WebAssets/Panel/charts.js"
};
static const unsigned char panel_copy_js[] = {
#embed "../WebAssets/Panel/copy.js"
};
static const unsigned char panel_dom_js[] = {
#embed "../WebAssets/Panel/dom.js"
};
static const unsigned char panel_edit_js[] = {
#embed "../WebAssets/Panel/edit.js"
};
static const unsigned char panel_forms_js[] = {
#embed "../WebAssets/Panel/forms.js"
};
static const unsigned char panel_icons_svg[] = {
#embed "../WebAssets/Panel/icons.svg"
};
static const unsigned char panel_import_js[] = {
#embed "../WebAssets/Panel/import.js"
};
static const unsigned char panel_inter_400_woff2[] = {
#embed "../WebAssets/Panel/inter-400.woff2"
};
static const unsigned char panel_inter_500_woff2[] = {
#embed "../WebAssets/Panel/inter-500.woff2"
};
static const unsigned char panel_inter_600_woff2[] = {
#embed "../WebAssets/Panel/inter-600.woff2"
};
static const unsigned char panel_live_js[] = {
#embed "../WebAssets/Panel/live.js"
};
static const unsigned char panel_mark_svg[] = {
#embed "../WebAssets/Panel/mark.svg"
};
static const unsigned char panel_matrix_js[] = {
#embed "../WebAssets/Panel/matrix.js"
};
static const unsigned char panel_panel_css[] = {
#embed "../WebAssets/Panel/panel.css"
};
static const unsigned char panel_panel_js[] = {
#embed "../WebAssets/Panel/panel.js"
};
static const unsigned char panel_suggest_js[] = {
#embed "../WebAssets/Panel/suggest.js"
};
static const unsigned char panel_problems_js[] = {
#embed "../WebAssets/Panel/problems.js"
};
static const unsigned char panel_values_js[] = {
#embed "../WebAssets/Panel/values.js"
};
static const unsigned char panel_passkey_js[] = {
#embed "../WebAssets/Panel/passkey.js"
};
static const unsigned char shop_shop_data_js[] = {
#embed "../WebAssets/Shop/shop-data.js"
};
static const unsigned char shop_shop_switcher_js[] = {
#embed "../WebAssets/Shop/shop-switcher.js"
};
static const unsigned char shop_shop_css[] = {
#embed "../WebAssets/Shop/shop.css"
};
static const unsigned char shop_shop_html[] = {
#embed "../WebAssets/Shop/shop.html"
};
static const unsigned char shop_shop_js[] = {
#embed "../WebAssets/Shop/shop.js"
};
static const unsigned char sdk_bandera_d_ts[] = {
#embed "../../SDK/Browser/bandera.d.ts"
};
static const unsigned char sdk_bandera_js[] = {
#embed "../../SDK/Browser/bandera.js"
};
static const unsigned char sdk_gate_d_ts[] = {
#embed "../../SDK/Browser/gate.d.ts"
};
static const unsigned char sdk_gate_js[] = {
#embed "../../SDK/Browser/gate.js"
};
static const unsigned char sdk_openfeature_d_ts[] = {
#embed "../../SDK/Browser/openfeature.d.ts"
};
static const unsigned char sdk_openfeature_js[] = {
#embed "../../SDK/Browser/openfeature.js"
};
static const unsigned char sdk_react_d_ts[] = {
#embed "../../SDK/Browser/react.d.ts"
};
static const unsigned char sdk_react_js[] = {
#embed "../../SDK/Browser/react.js"
};

#define ASSET(path, bytes) {path, bytes, sizeof bytes}

static const bandera_asset assets[] = {
    ASSET("panel/OFL.txt", panel_ofl_txt),
    ASSET("panel/branding.js", panel_branding_js),
    ASSET("panel/charts.js", panel_charts_js),
    ASSET("panel/copy.js", panel_copy_js),
    ASSET("panel/dom.js", panel_dom_js),
    ASSET("panel/edit.js", panel_edit_js),
    ASSET("panel/forms.js", panel_forms_js),
    ASSET("panel/icons.svg", panel_icons_svg),
    ASSET("panel/import.js", panel_import_js),
    ASSET("panel/inter-400.woff2", panel_inter_400_woff2),
    ASSET("panel/inter-500.woff2", panel_inter_500_woff2),
    ASSET("panel/inter-600.woff2", panel_inter_600_woff2),
    ASSET("panel/live.js", panel_live_js),
    ASSET("panel/mark.svg", panel_mark_svg),
    ASSET("panel/matrix.js", panel_matrix_js),
    ASSET("panel/panel.css", panel_panel_css),
    ASSET("panel/panel.js", panel_panel_js),
    ASSET("panel/suggest.js", panel_suggest_js),
    ASSET("panel/problems.js", panel_problems_js),
    ASSET("panel/values.js", panel_values_js),
    ASSET("panel/passkey.js", panel_passkey_js),
    ASSET("shop/shop-data.js", shop_shop_data_js),
    ASSET("shop/shop-switcher.js", shop_shop_switcher_js),
    ASSET("shop/shop.css", shop_shop_css),
    ASSET("shop/shop.html", shop_shop_html),
    ASSET("shop/shop.js", shop_shop_js),
    ASSET("sdk/bandera.d.ts", sdk_bandera_d_ts),
    ASSET("sdk/bandera.js", sdk_bandera_js),
    ASSET("sdk/gate.d.ts", sdk_gate_d_ts),
    ASSET("sdk/gate.js", sdk_gate_js),
    ASSET("sdk/openfeature.d.ts", sdk_openfeature_d_ts),
    ASSET("sdk/openfeature.js", sdk_openfeature_js),
    ASSET("sdk/react.d.ts", sdk_react_d_ts),
    ASSET("sdk/react.js", sdk_react_js),
};

const bandera_asset *bandera_asset_at(size_t index) {
    return index < sizeof assets / sizeof *assets ? &assets[index] : NULL;
}
