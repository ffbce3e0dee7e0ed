<?xml version="1.0" encoding="UTF-8"?>
<mime-info xmlns="http://www.freedesktop.org/standards/shared-mime-info">
  <mime-type type="application/vnd.das-setup.plan+json">
    <comment>DAS Setup plan</comment>
    <comment xml:lang="de">DAS-Setup-Plan</comment>
    <comment xml:lang="es">Plan de DAS Setup</comment>
    <comment xml:lang="pt_BR">Plano do DAS Setup</comment>
    <comment xml:lang="zh_CN">DAS Setup 计划</comment>
    <comment xml:lang="ar">خطة DAS Setup</comment>
    <sub-class-of type="application/json"/>
    <icon name="das-setup-wizard"/>
    <glob pattern="*.dasplan"/>
  </mime-type>
</mime-info>
